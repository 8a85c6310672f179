package org

import (
	"google.golang.org/protobuf/proto"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/msg/cfg"
)

// PauseSince is the cluster version that has the pause.
const PauseSince = 4

// paused returns the settings with a pause that begins now. Errors: entity.ErrClusterVersion.
func (m *Machine) paused(c *cfg.Pause, env *entity.Env) (*centre.Settings, error) {
	if env.ClusterVersion < PauseSince {
		return nil, entity.ErrClusterVersion
	}
	return withPause(m.stored.Settings, &centre.Pause{Since: env.Now.UnixMilli(), BackupAt: c.GetBackupAt()}), nil
}

// resumed returns the settings after the end of the pause, which goes on.
func (m *Machine) resumed(c *cfg.Resume, env *entity.Env) *centre.Settings {
	p := proto.CloneOf(m.stored.Settings.Pause)
	p.Until, p.Withhold = env.Now.UnixMilli(), c.GetWithhold()
	return withPause(m.stored.Settings, p)
}

// keepPause returns new settings with the present pause, which is no setting.
func (m *Machine) keepPause(s *centre.Settings) *centre.Settings {
	if s == nil || m.stored.Settings.GetPause() == nil {
		return s
	}
	return withPause(s, m.stored.Settings.Pause)
}

func withPause(s *centre.Settings, p *centre.Pause) *centre.Settings {
	with := &centre.Settings{}
	proto.Merge(with, s)
	with.Pause = p
	return with
}
