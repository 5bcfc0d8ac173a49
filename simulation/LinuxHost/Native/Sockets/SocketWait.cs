using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>Blocks one call on a socket, according to its blocking mode and its timeout in milliseconds.</summary>
internal readonly struct SocketWait(SystemCall call, HostedSocket socket, int timeout, bool mustNotBlock = false)
{
    private readonly long _deadline = timeout < 0 ? NativeProgram.Never : TimeValue.DeadlineOf(call.Program, timeout);

    /// <summary>Returns 0 if the operation should be tried again, and otherwise the result of the call.</summary>
    public async ValueTask<long> UntilAsync(Func<bool> condition, string what)
    {
        if (socket.IsNonBlocking || mustNotBlock)
        {
            return -ErrorNumber.TryAgain;
        }

        WaitResult result = await call.Thread.WaitAsync(condition, what, _deadline);
        if (result == WaitResult.TimedOut)
        {
            return -ErrorNumber.TryAgain;
        }

        // Linux does not restart a call that has a timeout.
        return result == WaitResult.Ready ? 0 : call.Thread.Interrupted(mayRestart: timeout < 0);
    }
}
