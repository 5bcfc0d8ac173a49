namespace SimGraph.Posix;

/// <summary>The events of <c>poll</c> and <c>epoll</c>.</summary>
[Flags]
internal enum PollEvents
{
    None = 0,

    /// <summary>POLLIN and POLLRDNORM.</summary>
    In = 0x41,

    /// <summary>POLLOUT and POLLWRNORM.</summary>
    Out = 0x104,
    Error = 8,
    HangUp = 0x10,
    Invalid = 0x20,
    ReadHangUp = 0x2000,

    /// <summary>The events that are reported without being requested.</summary>
    Always = Error | HangUp | Invalid,
}
