package shardactor

// backlogShare is the part of Host.ShardCap from which the unfinished effects between entities are a backlog: 512 by default. A count
// is needed beside the age, because a few slow effects take no memory, and refusing customers would not make them faster.
const backlogShare = 8

// setPressing notes whether an effect is work that the cluster has to catch up with. That includes the wait for its verdict, but not a
// wait for another system, an operator or an upgrade. While there is a backlog, the shard's entities begin no conversations.
func (o *outbox) setPressing(x *effect, pressing bool) {
	if x.pressing == pressing {
		return
	}
	if x.pressing = pressing; pressing {
		o.pressing++
	} else {
		o.pressing--
	}
	switch l, most := o.s.lease, o.s.lease.host.ShardCap/backlogShare; {
	case pressing && o.pressing == most+1:
		l.BacklogSince.Store(l.host.Now().UnixMilli())
	case !pressing && o.pressing == most:
		l.BacklogSince.Store(0)
	}
}
