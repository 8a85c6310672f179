package pushes_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"parley/actors/internal/threenodes"
	"parley/actors/pushes"
	"parley/cluster/link"
	"parley/cluster/memnet"
	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/org"
)

// Followers apply the events of accounts, groups and teams. Not even the one that has sent the change reads the whole configuration.
func TestProvisioningReachesFollowersAsEvents(t *testing.T) {
	threenodes.Run(t, threenodes.Options{Seed: 2}, func(c *threenodes.Cluster) {
		c.Lead(0, c.Nodes[2])
		sender, followers := c.Nodes[0], c.Nodes[:2]
		sender.Seed(1)
		provision := func(p *cfg.Provision) {
			reply := sender.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_Provision{Provision: p}})
			version := reply.(*cfg.Reply).Version
			want(t, "the sender's version", sender.Actors.Config().Version, version)
			c.Eventually("the other follower", 100*time.Millisecond, func() bool { return followers[1].Actors.Config().Version == version })
		}
		agent, team, group := threenodes.AgentRef(0).ID, threenodes.Named("team"), threenodes.Named("group")
		sender.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutTeam{PutTeam: &centre.Team{Id: team.Bytes(), Name: "North"}}})
		large := &centre.SignIn{Mappings: []*centre.GroupMapping{{Group: "leads", Role: centre.Role_SUPERVISOR, Teams: [][]byte{team.Bytes()}}}}
		for range 300 {
			large.Mappings = append(large.Mappings, &centre.GroupMapping{Group: strings.Repeat("x", 250)})
		}
		provision(&cfg.Provision{SignIn: large})
		time.Sleep(time.Second)
		for _, n := range followers {
			n.Received()
		}

		provision(&cfg.Provision{Account: &centre.ExternalAccount{Id: agent.Bytes(), ExternalId: "ana"}})
		for _, step := range []struct {
			members [][]byte
			want    string
		}{{[][]byte{agent.Bytes()}, "ana SUPERVISOR 1 1"}, {nil, "ana AGENT 0 0"}} {
			provision(&cfg.Provision{Group: &centre.Group{Id: group.Bytes(), Name: "leads", Members: step.members}})
			for _, n := range followers {
				now := n.Actors.Config()
				got := fmt.Sprint(now.Accounts[agent].GetExternalId(), " ", now.Agent(agent).Role, len(now.Groups[group].Members), len(now.TeamsOf(agent)))
				want(t, "account, role, members and teams", got, step.want)
			}
		}
		for _, n := range followers {
			for lane, got := range n.Received() {
				if int(got.Bytes) > large.SizeVT() {
					t.Errorf("node %d has received %.0f bytes on lane %v", n.Index, got.Bytes, lane)
				}
			}
		}
	})
}

// delayed sends each message of the pushes later.
type delayed struct {
	pushes.Links
	by *atomic.Int64
}

func (d delayed) Send(to id.ID, lane link.Lane, msg []byte) bool {
	if by := time.Duration(d.by.Load()); by > 0 {
		time.AfterFunc(by, func() { d.Links.Send(to, lane, msg) })
		return true
	}
	return d.Links.Send(to, lane, msg)
}

// The events arrive in time, while the whole configuration is being read, and after that.
func TestAFollowerAnswersWhenItsChangeTakesEffect(t *testing.T) {
	var delay atomic.Int64
	o := threenodes.Options{Seed: 2, Shape: memnet.Shape{Delay: 20 * time.Millisecond}}
	o.Pushes = func(_ *threenodes.Node, l pushes.Links) pushes.Links { return delayed{l, &delay} }
	threenodes.Run(t, o, func(c *threenodes.Cluster) {
		c.Lead(0, c.Nodes[2])
		sender := c.Nodes[0]
		sender.Seed(1)
		var applied atomic.Int64
		defer sender.Actors.OnConfig(func(*centre.Config) { applied.Store(time.Now().UnixNano()) })()
		time.Sleep(3 * time.Second)
		for _, late := range []time.Duration{40 * time.Millisecond, 140 * time.Millisecond, time.Second} {
			delay.Store(int64(late))
			start, team := time.Now(), &centre.Team{Id: threenodes.Named("team").Bytes(), Name: late.String()}
			reply := sender.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutTeam{PutTeam: team}})
			want(t, "the sender's version", sender.Actors.Config().Version, reply.(*cfg.Reply).Version)
			if idle := time.Since(time.Unix(0, applied.Load())); idle > 0 || time.Since(start) >= time.Second {
				t.Errorf("events %v late: answered after %v, and %v after the change took effect", late, time.Since(start), idle)
			}
			delay.Store(0)
			time.Sleep(late)
		}
	})
}
