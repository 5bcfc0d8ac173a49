using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>Fails a run that reaches for something that stays real: a thread, a sleep, a socket, or a change of a file.</summary>
internal static class RealResources
{
    /// <summary>Returns null if the call is harmless, or if .NET makes it for the whole process.</summary>
    /// <exception cref="InvalidOperationException">The call would have an effect outside the run.</exception>
    public static object? Check(World world, InterceptedCall call, object? first, object? second) => call switch
    {
        InterceptedCall.StartThread => Refuse(world, "starts a real thread", "use Task.Run, or call AddSimulation on a host"),

        // Locks and concurrent collections sleep for up to a millisecond while another run has them.
        InterceptedCall.Sleep when first is not (0 or 1) => Refuse(world, "blocks the only thread of the run", "use await Task.Delay"),
        InterceptedCall.SendBlocking => Refuse(world, "blocks the only thread of the run", "use SendAsync"),
        InterceptedCall.CreateHandle when first is SafeHandle && first.GetType().Name == "SafeSocketHandle" => Refuse(
            world, "opens a real socket",
            "use HttpClient or IPlatform.Network, call AddSimulation on a host, or give a GrpcChannel an HttpClientHandler"),
        InterceptedCall.OpenFile when second is not FileAccess.Read => RefuseFile(world, first),
        InterceptedCall.OpenFile => world.Trace.Secrets?.AddFile(first as string),
        InterceptedCall.ChangeFile => RefuseFile(world, first),
#pragma warning disable RS0030 // Only the real folder shows whether the call changes anything.
        InterceptedCall.CreateFolder when !Directory.Exists((string?)first) => RefuseFile(world, first),
#pragma warning restore RS0030
        _ => null,
    };

    private static object? RefuseFile(World world, object? path) =>
        Refuse(world, $"changes the real file {path ?? "in the temporary folder"}", "use IPlatform.Disk, or a store in memory");

    private static object? Refuse(World world, string action, string instead)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        var call = OutsideCall.Find();
        if (call.InitializedType is { } type && DotNetCode.Includes(type.Assembly))
        {
            return null;
        }

        string message = $"{call.Name} {action}: {call.Place ?? world.DescribeRunner()} ({instead}; {EscapeAdvice.RunsUnchanged}). "
            + $"Stack:\n{call.Stack}";
        world.Fail(ViolationClass.Nondeterminism, Escapes.Name, message);

        // An exception in a static constructor would make its type unusable for all other tests of the process.
        return call.InitializedType is not null ? null : throw new InvalidOperationException(message);
    }
}
