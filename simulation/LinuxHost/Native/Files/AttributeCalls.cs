using SimGraph.Hosting.Native.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The calls that change modes, owners and times.</summary>
internal static class AttributeCalls
{
    private const int Here = NativeFiles.WorkingFolder;

    public static void Register(CallTable table)
    {
        table.Add("umask", SetUmask);
        table.Add("chmod", static call => SetMode(call, NativeFiles.At(call, Here, call.A), call.B));
        table.Add("fchmod", static call => SetMode(call, NativeFiles.Of(call, call.A), call.B));
        table.Add("fchmodat", static call => SetMode(call, NativeFiles.At(call, call.A, call.B), call.C));
        table.Add("fchmodat2", static call => SetMode(call, NativeFiles.At(call, call.A, call.B, call.D), call.C));
        table.Add("chown", static call => SetOwner(call, NativeFiles.At(call, Here, call.A), call.B, call.C));
        table.Add("lchown", static call => SetOwner(call, NativeFiles.At(call, Here, call.A, NativeFiles.NoFollow), call.B, call.C));
        table.Add("fchown", static call => SetOwner(call, NativeFiles.Of(call, call.A), call.B, call.C));
        table.Add("fchownat", static call => SetOwner(call, NativeFiles.At(call, call.A, call.B, call.E), call.C, call.D));
        table.Add("utime", static call => SetTimes(call, NativeFiles.At(call, Here, call.A), call.B, unit: 0));
        table.Add("utimes", static call => SetTimes(call, NativeFiles.At(call, Here, call.A), call.B, TimeCalls.Microsecond));
        table.Add("futimesat", static call => SetTimes(call, PathOrDescriptor(call, 0), call.C, TimeCalls.Microsecond));
        table.Add("utimensat", static call => SetTimes(call, PathOrDescriptor(call, call.D), call.C, unit: 1));
    }

    private static Target PathOrDescriptor(SystemCall call, long flags) =>
        call.B == 0 ? NativeFiles.Of(call, call.A) : NativeFiles.At(call, call.A, call.B, flags);

    private static long SetUmask(SystemCall call)
    {
        int before = call.Process.Umask;
        call.Process.Umask = (int)call.A & NodeStatus.AllPermissions;
        return before;
    }

    private static long SetMode(SystemCall call, Target target, long mode)
    {
        int permissions = (int)mode & NodeStatus.PermissionBits;
        MemoryNode? memory = (target.File as MemoryFile)?.Node ?? NativeFiles.Of(call.Program).Memory.Named(target.Place);
        memory?.Permissions = permissions;
        return Change(call, target, node => node.Mode = permissions);
    }

    private static long SetOwner(SystemCall call, Target target, long user, long group)
    {
        const int Unchanged = -1;
        if (FileStatusCalls.Find(call, target, out NodeStatus status) is var error and not 0)
        {
            return -error;
        }

        (int User, int Group) old = status.Owner ?? call.Process.Credentials.Owner;
        (int, int) wanted = ((int)user == Unchanged ? old.User : (int)user, (int)group == Unchanged ? old.Group : (int)group);
        if (wanted == old)
        {
            return 0;
        }

        bool isAllowed = call.Process.Credentials.MayChangeOwner(old, wanted);
        return isAllowed ? Change(call, target, node => node.Owner = wanted) : -ErrorNumber.NotPermitted;
    }

    // Each time has seconds and, unless the unit is 0, a fraction in units of that many nanoseconds.
    private static long SetTimes(SystemCall call, Target target, long address, long unit)
    {
        const long Now = (1 << 30) - 1, Omitted = Now - 1, SecondsMin = -62_135_596_800, SecondsMax = 253_402_300_799;
        var times = new DateTimeOffset?[2];
        for (int i = 0; i < times.Length; i++)
        {
            long start = address + (i * (unit == 0 ? 1 : 2) * sizeof(long));
            long fraction = address == 0 ? Now : unit == 0 ? 0 : call.Thread.Read<long>(start + sizeof(long));
            if (fraction is Now or Omitted)
            {
                times[i] = fraction == Now ? call.Program.Machine.Clock.WallTime : null;
                continue;
            }

            if (fraction < 0 || fraction >= TimeCalls.Second / Math.Max(unit, 1))
            {
                return -ErrorNumber.InvalidArgument;
            }

            times[i] = DateTimeOffset.FromUnixTimeSeconds(Math.Clamp(call.Thread.Read<long>(start), SecondsMin, SecondsMax))
                .AddTicks(fraction * unit / TimeSpan.NanosecondsPerTick);
        }

        return Change(call, target, node => (node.AccessedAt, node.WrittenAt) = (times[0] ?? node.AccessedAt, times[1] ?? node.WrittenAt));
    }

    // Devices, pipes, sockets and shared memory accept a change without keeping it.
    private static long Change(SystemCall call, Target target, Action<DiskNode> change)
    {
        DiskNode? node = NativeFiles.Of(call.Program).NodeOf(target);
        return FileStatusCalls.Find(call, target, out NodeStatus status) is var error and not 0 ? -error
            : node is null && (target.File is MemoryFile || MemoryFiles.Covers(target.Place)
                || status.Type is NodeStatus.Device or NodeStatus.Pipe or NodeStatus.Socket) ? 0
            : -call.Program.Files.ChangeAttributes(node, target.Place, change);
    }
}
