using System.ComponentModel;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Recognizes the exceptions with which .NET ends an operation that the program has cancelled, also by closing.</summary>
internal static class Cancellations
{
    // EINTR and ECANCELED of sockets, and the code that HttpListener uses on all platforms.
    private const int Interrupted = 4;
    private const int Canceled = 125;
    private const int OperationAborted = 995;

    // Disposing these is the usual way to end a loop that waits on them. The use of any other disposed object is lost work.
    private static readonly string[] Closable =
        ["System.Net.Sockets.", "SafeSocketHandle", "HttpListener", "'listener'", "WebSocket", "SslStream", "CancellationTokenSource"];

    /// <summary>A hosted process has its own copies of most framework assemblies, so only core types are compared as types.</summary>
    public static bool Includes(Exception exception) => exception switch
    {
        OperationCanceledException => true,
        AggregateException all => all.InnerExceptions.Count > 0 && all.InnerExceptions.All(Includes),
        Win32Exception native => native.NativeErrorCode is Interrupted or Canceled or OperationAborted,
        ObjectDisposedException => Array.Exists(Closable, name => exception.Message.Contains(name, StringComparison.Ordinal)),
        { InnerException: { } inner } => Includes(inner),
        ThreadInterruptedException => true,

        // The loop has begun its next round after the listener was stopped, or the channel completed.
        InvalidOperationException => exception.GetType().Name == "ChannelClosedException"
            || exception.TargetSite?.DeclaringType?.FullName is "System.Net.Sockets.TcpListener" or "System.Net.HttpListener",
        _ => false,
    };
}
