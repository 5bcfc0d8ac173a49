using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Posix.Sockets;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>What the innermost method of a chain waits for.</summary>
/// <param name="Text">Continues "waits for".</param>
/// <param name="Peer">The machine at the other end of the connection, if there is one.</param>
internal sealed record AwaitedOperation(string Text, Machine? Peer = null)
{
    public static AwaitedOperation Of(AwaitChain chain, HostedProcess process, bool isInnermostOwn)
    {
        AwaitedOperation operation = OfSocket(chain.Awaited, process) ?? new AwaitedOperation(
            chain.Find(HostHooks.WaitForShutdown.Name) is not null ? "its host to stop"
            : NameOf(chain.Awaited) + (isInnermostOwn || ReferenceEquals(chain.Methods[^1], chain.Find("ProcessRequests")) ? string.Empty
                : $" in {chain.Methods[^1].Name}"));
        object? request = chain.Methods.Select(static method => method.Variable("System.Net.Http.HttpRequestMessage"))
            .FirstOrDefault(static one => one is not null);
        string url = $"{Members.Read(request, "Method", "Method")} {Members.Read(request, "RequestUri", "OriginalString")}";
        return request is null ? operation : operation with { Text = $"{operation.Text} ({url})" };
    }

    /// <summary>Returns null unless the awaited object is an operation of a socket.</summary>
    public static nint? DescriptorOf(object? awaited) => Members.Is(awaited, NetworkHooks.SocketOperation.Type)
        ? (Members.Read(awaited, NetworkHooks.OperationSocket.Name, NetworkHooks.SocketHandle.Name) as SafeHandle)?.DangerousGetHandle()
        : null;

    private static AwaitedOperation? OfSocket(object? awaited, HostedProcess process)
    {
        if (DescriptorOf(awaited) is not { } descriptor || process.Descriptors.Socket(descriptor) is not { } socket)
        {
            return null;
        }

        Machine? peer = MachineAddresses.IsLoopback(socket.RemoteAddress) ? process.Machine
            : process.Machine.World.Machines.FirstOrDefault(machine => MachineAddresses.Of(machine) == socket.RemoteAddress);
        string where = peer is not null && socket.RemotePort != 0 ? $"the connection to {peer.Name}:{socket.RemotePort}"
            : socket.LocalPort != 0 ? $"port {socket.LocalPort}" : "a socket";
        string what = $"{Members.Read(awaited, "LastOperation")}" switch
        {
            "Accept" => "a client on ",
            "Connect" => string.Empty,
            "Send" or "SendTo" or "SendPackets" => "a write on ",
            _ => "a read on ",
        };
        return new AwaitedOperation(what + where, peer);
    }

    private static string NameOf(object? awaited) => awaited?.GetType() switch
    {
        null => "an unknown awaiter",
        { Name: "DelayPromise" or "DelayPromiseWithCancellation" } =>
            Members.Read(awaited, "_timer") is null ? "an infinite Task.Delay" : "a Task.Delay",
        { Name: "WhenAllPromise" or "WhenAllPromise`1" } => "Task.WhenAll",
        { Name: "TwoTaskWhenAnyPromise`1" or "CompleteOnInvokePromise`1" } => "Task.WhenAny",
        _ when AsyncFrame.In(awaited) is [.., var outermost] => $"the task of {outermost.Name}",
        { Name: "Task" or "Task`1" } => Members.Read(awaited, "m_action") is null ? "a TaskCompletionSource" : "a task's delegate",
        { Namespace: "System.Threading.Channels" } => "a channel",
        { Namespace: "System.IO.Pipelines" } => "a pipe",
        { DeclaringType: { } outer } when outer != typeof(Task) => $"a {outer.Name}",
        var type => $"a {type.Name}",
    };
}
