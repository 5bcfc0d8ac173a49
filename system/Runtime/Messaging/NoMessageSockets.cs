namespace SimGraph.Runtime.Messaging;

/// <summary>A stub for processes that use no message sockets and therefore need no messaging library.</summary>
public sealed class NoMessageSockets : IMessageSockets
{
    /// <inheritdoc/>
    public IMessageSocket Open(MessageSocketKind kind, MessageSocketOptions options) => throw new NotSupportedException(
        "this process has no message sockets: give its platform an implementation, such as NetMqSockets of SimGraph.ZeroMq");
}
