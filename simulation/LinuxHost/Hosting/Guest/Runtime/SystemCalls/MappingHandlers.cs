using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Memory mappings. Real files are read-only, so the operating system can safely map them.</summary>
internal static class MappingHandlers
{
    public static nint MMap(nint address, ulong length, int protection, int flags, nint descriptor, long offset, ref bool real)
    {
        if (CallerFiles.Find(descriptor, ref real) is not { } file)
        {
            return 0;
        }

        nint view = file.Inode is null ? 0 : Caller.Process!.Mappings.Map(file, offset, (long)length, protection, flags);
        if (view == 0)
        {
            Errno.Fail(file.Inode is null ? ErrorNumber.BadDescriptor : ErrorNumber.NoMemory);
        }

        return view;
    }

    public static int MSync(nint address, ulong length, int flags, ref bool real)
    {
        if (Caller.Process?.Mappings.Find(address) is not { IsShared: true } view)
        {
            real = true;
            return 0;
        }

        return CallerFiles.Flush(view.File);
    }

    public static int MUnmap(nint address, ulong length, ref bool real)
    {
        if (Caller.Process?.Mappings.Find(address) is { } view)
        {
            Caller.Process.Mappings.Remove(view);
            _ = CallerFiles.Release(view.File);
        }

        real = true;
        return 0;
    }
}
