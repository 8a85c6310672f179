package main

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"time"

	"parley/node/admin"
	"parley/node/config"
	"parley/node/datadir"
)

// adminCmd is `parley admin`.
type adminCmd struct {
	Link   adminLinkCmd   `cmd:"" help:"Print a one-time sign-in link, for an administrator who is locked out."`
	Resume adminResumeCmd `cmd:"" help:"End the pause of e-mail, integrations and Web Push in a centre that was restored from a backup."`

	SecretKey secretKeyCmd `cmd:"" help:"Replace the key from which signing secrets, second factors and links are derived."`
}

// folderClient reaches the node that runs on a data folder, and proves that it can read the folder.
type folderClient struct {
	Config string  `help:"Configuration file of the node." placeholder:"FILE" env:"PARLEY_CONFIG"`
	Data   *string `help:"Data folder of a running node." placeholder:"DIR"`
	Ops    string  `help:"Operations address of that node. Default: the one that its data folder names." placeholder:"HOST:PORT"`
}

func (c folderClient) call(ctx context.Context, path string, r admin.OperatorRequest, out any) error {
	loaded, err := loadConfig(c.Config, config.Flags{Data: c.Data})
	if err != nil {
		return err
	}
	node, err := datadir.ReadOperator(loaded.Config.Data)
	if err != nil {
		return err
	}
	r.Key = node.Key
	return admin.Client{Addr: cmp.Or(c.Ops, node.Ops), Token: loaded.OpsToken}.Call(ctx, http.MethodPost, path, r, out)
}

// adminLinkCmd is `parley admin link`.
type adminLinkCmd struct {
	folderClient
	Login string `arg:"" optional:"" help:"Username of any agent. Default: the only administrator."`
	JSON  bool   `name:"json" help:"Print one JSON object."`
}

func (c *adminLinkCmd) Run(ctx context.Context, s streams) error {
	var link admin.SignInLink
	if err := c.call(ctx, "/admin/link", admin.OperatorRequest{Login: c.Login}, &link); err != nil {
		return err
	}
	if c.JSON {
		return writeJSON(s.Out, link)
	}
	fmt.Fprintf(s.Err, "This link signs in %s (%s) once, within 30 minutes. The audit log records it.\n", link.Name, link.Login)
	_, err := fmt.Fprintln(s.Out, link.URL)
	return err
}

// adminResumeCmd is `parley admin resume`.
type adminResumeCmd struct {
	folderClient
	Send     bool `xor:"waiting" help:"Send the e-mails that were waiting in the backup."`
	Withhold bool `xor:"waiting" help:"Do not send them. Their conversations show them as not sent, and agents can send each one."`
}

func (c *adminResumeCmd) Run(ctx context.Context, s streams) error {
	var status admin.PauseStatus
	if err := c.call(ctx, "/admin/pause", admin.OperatorRequest{}, &status); err != nil {
		return err
	}
	switch {
	case !status.Paused:
		_, err := fmt.Fprintln(s.Out, "This centre is not paused.")
		return err
	case status.Waiting > 0 && !c.Send && !c.Withhold:
		return fmt.Errorf(`nothing was resumed. E-mails and requests to integrations that wait to be sent: %d
The original centre may have sent those from the backup after %s, or an agent may have deleted their replies.
Make sure that the original centre is stopped, and run the command again with
  --send      to send them all
  --withhold  to send only what was written since the restore; agents see the others as not sent, and can send each one`,
			status.Waiting, status.BackupAt.Format(time.RFC3339))
	}
	if err := c.call(ctx, "/admin/resume", admin.OperatorRequest{Withhold: c.Withhold}, nil); err != nil {
		return err
	}
	_, err := fmt.Fprintln(s.Out, "The centre sends and fetches e-mail, and sends Web Push. Integrations and automatic backups run.")
	return err
}
