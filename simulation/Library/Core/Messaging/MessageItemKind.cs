namespace SimGraph.Simulation.Messaging;

internal enum MessageItemKind : byte
{
    Message = 0,
    Subscribe = 1,
    Unsubscribe = 2,
}
