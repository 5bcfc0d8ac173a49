// On Unix, a named pipe is a Unix socket, and .NET also reads and writes an anonymous pipe through a Socket. So only the few native calls
// around them need detours. The pipes of Windows are native throughout, and are refused.

using System.IO.Pipes;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>The named and anonymous pipes of <c>System.IO.Pipes</c>.</summary>
internal static unsafe class PipeDetours
{
    private const string Pipes = "System.IO.Pipes";
    private const string Native = $"Interop/Sys, {Pipes}", Control = $"Interop/Sys/Fcntl, {Pipes}";
    private const string HandleType = $"Microsoft.Win32.SafeHandles.SafePipeHandle, {Pipes}";

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Deletes the file of a Unix socket. .NET ignores a failure.</summary>
    [Replaces(Native, "Unlink", Where = "Unix")]
    public static int Unlink(string path)
    {
        try
        {
            File.Delete(path);
            return 0;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return -1;
        }
    }

    // A client only asks whether the file of its server exists.
    [Replaces(Native, "Stat", Where = "Unix")]
    private static int Exists(string path)
    {
        bool exists = Path.Exists(path);
        Marshal.SetLastPInvokeError(exists ? 0 : ErrorNumber.NoSuchFile);
        return exists ? 0 : -1;
    }

    [Replaces(Native, "Pipe", Where = "Unix")]
    private static int Create(int* ends)
    {
        (UnixSocket reader, UnixSocket writer) = UnixSocket.CreatePipe(Run.Process.Program);
        (ends[0], ends[1]) = ((int)new SocketDescriptor(reader).Number, (int)new SocketDescriptor(writer).Number);
        return 0;
    }

    [Detour(HandleType, "SetHandle", Where = "Unix")]
    private static void Wrap(SafePipeHandle handle, nint number)
    {
        if (SocketDescriptor.Find(number) is not null)
        {
            Run.Part<OpenPipes>().Handles.Add(handle);
        }
    }

    [Detour($"{Pipes}.NamedPipeServerStream, {Pipes}", "Create")]
    private static void Serve(NamedPipeServerStream server) => Run.Part<OpenPipes>().Servers.Add(server);

    // Once the handle has a Socket, that closes the descriptor.
    [Detour(HandleType, "ReleaseHandle")]
    private static bool Release(SafePipeHandle handle, out bool result)
    {
        result = InterceptedRun.IsSimulated(handle) && SocketHandleIn(handle) is null;
        if (result && Run.Part<OpenPipes>().Handles.Remove(handle))
        {
            SocketDescriptor.Find(handle.DangerousGetHandle())?.Close(resets: false);
        }

        return result;
    }

    [Detour($"{Pipes}.PipeStream, {Pipes}", "ValidateHandleIsPipe", Where = "Unix")]
    private static bool IsPipe(PipeStream stream, SafePipeHandle handle) =>
        InterceptedRun.IsSimulated(handle) && (Find(handle) is not null ? true : throw new IOException("Invalid pipe handle."));

    // Both ends belong to one process, and so to one user.
    [Replaces(Native, "GetPeerID", Where = "Unix")]
    private static int GetPeerUser(SafeHandle handle, out uint user)
    {
        _ = Of(handle);
        user = GetEUid(null);
        return 0;
    }

    // No child process could inherit the handle.
    [Replaces(Control, "SetFD", Where = "Unix")]
    private static int SetInheritance(SafeHandle handle)
    {
        _ = Of(handle);
        return 0;
    }

    [Replaces(Control, "GetPipeSz", Where = "Unix")]
    private static int GetSize(SafePipeHandle handle) => ((UnixSocket)Of(handle)).PipeBytes;

    [Replaces(Control, "SetPipeSz", Where = "Unix")]
    private static int SetSize(SafePipeHandle handle, int bytes) => ((UnixSocket)Of(handle)).PipeBytes = bytes;

    private static HostedSocket? Find(SafeHandle handle) => SocketDescriptor.Find(handle.DangerousGetHandle())?.Socket;

    private static HostedSocket Of(SafeHandle handle) =>
        Find(handle) ?? throw Run.Refuse("uses a pipe that was opened outside the run", "open it in the run");

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_pipeSocketHandle")]
    private static extern ref SafeHandle? SocketHandleIn(SafePipeHandle handle);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern uint GetEUid([UnsafeAccessorType($"Interop+Sys, {Pipes}")] object? type);

    /// <summary>After the run, a finalizer or a late <c>Dispose</c> would close a real descriptor, and delete a real file.</summary>
    private sealed class OpenPipes : IDisposable
    {
        public List<SafePipeHandle> Handles { get; } = [];

        public List<NamedPipeServerStream> Servers { get; } = [];

        public void Dispose()
        {
            Handles.ForEach(static handle => handle.SetHandleAsInvalid());
            Servers.ForEach(static server => RuntimeMembers.FindField(typeof(NamedPipeServerStream), "_instance")?.SetValue(server, null));
        }
    }
}
