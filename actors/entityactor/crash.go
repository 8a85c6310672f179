package entityactor

// Crash returns a message that makes an entity's actor panic outside of the guarded functions.
func Crash() any {
	return actorFunc(func(*entityActor) { panic("the actor was crashed on purpose") })
}
