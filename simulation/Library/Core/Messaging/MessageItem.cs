using SimGraph.Runtime.Messaging;

namespace SimGraph.Simulation.Messaging;

/// <summary>The unit of transfer between two sockets: a message, or a subscription whose only frame is its topic.</summary>
internal readonly record struct MessageItem(MessageItemKind Kind, Message Content);
