package actornode_test

import (
	"reflect"
	"testing"

	"parley/actors/actornode"
	"parley/engine/centre"
	"parley/engine/id"
)

// Nodes that do not lead the org entity get the whole configuration from the one that does.
func TestAllOfTheConfigurationReachesOtherNodes(t *testing.T) {
	i := id.ID{1}
	sent := reflect.ValueOf(&centre.Config{Version: 7, Settings: &centre.Settings{Name: "Acme"}, SignIn: &centre.SignIn{Enabled: true},
		SecretKeys: &centre.SecretKeys{Version: 2}, Embeddings: &centre.Embeddings{Model: "small"}}).Elem()
	for _, field := range reflect.VisibleFields(sent.Type()) {
		if f := sent.FieldByIndex(field.Index); field.IsExported() && f.Kind() == reflect.Map {
			object := reflect.New(f.Type().Elem().Elem())
			object.Elem().FieldByName("Id").SetBytes(i[:])
			f.Set(reflect.MakeMap(f.Type()))
			f.SetMapIndex(reflect.ValueOf(i), object)
		}
	}
	c, err := actornode.PassConfig(sent.Addr().Interface().(*centre.Config))
	if err != nil {
		t.Fatal(err)
	}
	got := reflect.ValueOf(c).Elem()
	for _, field := range reflect.VisibleFields(got.Type()) {
		f := got.FieldByIndex(field.Index)
		if field.IsExported() && (f.IsZero() || f.Kind() == reflect.Map && f.Len() != 1) {
			t.Errorf("%s does not arrive", field.Name)
		}
	}
}
