package settings

import (
	"context"

	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/protocol"
	"parley/service"
)

func (svc *Service) pauseStatus(ctx context.Context, x *service.Exec, _ *protocol.Empty) (*protocol.PauseOK, *protocol.Error) {
	p := x.Backend.Config().Settings.GetPause()
	if !p.Active() {
		return &protocol.PauseOK{}, nil
	}
	ok := &protocol.PauseOK{Paused: true, BackupAt: p.BackupAt}
	if svc.PausedMail != nil {
		ok.Waiting = svc.PausedMail(ctx)
	}
	return ok, nil
}

func resumeOutbound(_ context.Context, _ *service.Exec, b *protocol.ResumeOutbound) (service.Plan, *protocol.Error) {
	return service.Plan{Target: id.Ref{Kind: id.Org}, Body: &cfg.Command{Body: &cfg.Command_Resume{Resume: &cfg.Resume{Withhold: b.Withhold}}}, OK: service.VersionOK}, nil
}
