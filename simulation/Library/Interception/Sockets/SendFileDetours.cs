using System.Net.Sockets;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Sends files by reading them from the machine's disk first.</summary>
internal static class SendFileDetours
{
    [Replaces(SocketDetours.SocketClass, "SendFileInternal")]
    private static void SendFile(Socket socket, string? path, ReadOnlySpan<byte> before, ReadOnlySpan<byte> after, TransmitFileOptions how)
    {
        if (how != TransmitFileOptions.UseDefaultWorkerThread)
        {
            throw new PlatformNotSupportedException("A simulated machine runs Linux, which has no options for sending a file.");
        }

        byte[] bytes = [.. before, .. string.IsNullOrEmpty(path) ? [] : File.ReadAllBytes(path), .. after];
        if (bytes.Length > 0 && socket.Send(bytes) < bytes.Length)
        {
            throw new SocketException((int)SocketError.WouldBlock);
        }
    }

    [Replaces(AsyncSocketDetours.Args, "DoOperationSendPackets")]
    private static SocketError SendPackets(SocketAsyncEventArgs args, Socket owner, SafeSocketHandle handle, CancellationToken token)
    {
        byte[]?[] parts = [.. args.SendPacketsElements!.OfType<SendPacketsElement>().Select(BytesOf)];
        byte[] bytes = [.. parts.TakeWhile(static one => one is not null).SelectMany(static one => one!)];
        bool disconnects = (args.SendPacketsFlags & (TransmitFileOptions.Disconnect | TransmitFileOptions.ReuseSocket)) != 0;
        var socket = SimulatedSocket.Of(handle);
        SocketError Attempt(ref int sent, ref SocketFlags flags)
        {
            SocketError error = bytes.Length == 0 ? SocketError.Success : socket.Descriptor.Send(bytes, SocketFlags.None, [], ref sent);
            error = error == SocketError.Success && parts.Contains(null) ? SocketError.InvalidArgument : error;
            if (error == SocketError.Success && disconnects)
            {
                owner.Shutdown(SocketShutdown.Both);
            }

            return error;
        }

        return socket.Start(args, writes: true, Attempt, token);
    }

    /// <summary>Returns null for a range that its file lacks.</summary>
    private static byte[]? BytesOf(SendPacketsElement element)
    {
        if (element.MemoryBuffer is { } memory)
        {
            return memory.ToArray();
        }

        using SafeFileHandle? opened = element.FilePath is null ? null : File.OpenHandle(element.FilePath);
        SafeFileHandle file = opened ?? element.FileStream!.SafeFileHandle;
        long rest = RandomAccess.GetLength(file) - element.OffsetLong;
        byte[]? bytes = element.Count > rest ? null : new byte[element.Count > 0 ? element.Count : rest];
        for (int done = 0, count = 1; done < bytes?.Length && count > 0; done += count)
        {
            count = RandomAccess.Read(file, bytes.AsSpan(done), element.OffsetLong + done);
        }

        return bytes;
    }
}
