using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>The open files of the calling process.</summary>
internal static class CallerFiles
{
    public static int Release(HostedFile open) => --open.References == 0 ? Run(FileOverlay.Close(open)) : 0;

    public static int Flush(HostedFile open) => Run(Caller.Process!.Files.Flush(open));

    public static HostedFile? Find(nint descriptor, ref bool real)
    {
        HostedFile? file = Caller.Process?.Descriptors.File(descriptor);
        real = file is null;
        return file;
    }

    public static int Accepted(nint descriptor, ref bool real)
    {
        _ = Find(descriptor, ref real);
        return 0;
    }

    /// <summary>Completes an operation. Returns its count, or -1 after setting the errno.</summary>
    public static int Run(FileOperation operation) =>
        (int)Caller.Process!.Disk.Run(operation) is var result && result < 0 ? Errno.Fail(-result) : result;
}
