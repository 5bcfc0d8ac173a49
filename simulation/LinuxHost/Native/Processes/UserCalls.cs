using System.Runtime.InteropServices;
using SimGraph.Hosting.Native.Files;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using static SimGraph.Hosting.Native.Credentials;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The calls for users, groups and capabilities. A process has the default capabilities of a container, or none.</summary>
internal static class UserCalls
{
    private const int Unchanged = -1, GroupsMax = 65_536, LastCapability = 40;
    private const long ContainerCapabilities = 0xA804_25FB;

    public static void Register(CallTable table)
    {
        Register(table, "uid", static all => all.User, static (all, ids) => all with { User = ids });
        Register(table, "gid", static all => all.Group, static (all, ids) => all with { Group = ids });
        table.Add("getgroups", static call => GetGroups(call, room: (int)call.A, address: call.B));
        table.Add("setgroups", static call => SetGroups(call, count: (int)call.A, address: call.B));
        table.Add("capget", static call => GetCapabilities(call, header: call.A, sets: call.B));
        table.Add("capset", static call => SetCapabilities(call, sets: call.B));
        table.Add("chroot", static call => ChangeRoot(call, path: call.A));
    }

    /// <summary>Answers the options of <c>prctl</c> that concern capabilities. Others fail as on a kernel that lacks them.</summary>
    public static long Control(NativeProcess process, int option, long value)
    {
        const int GetKeeps = 7, SetKeeps = 8, ReadBound = 23, DropBound = 24, GetSecureBits = 27, GetNoNewPrivileges = 39, Ambient = 47;
        Credentials own = process.Credentials;
        if (option == SetKeeps)
        {
            process.Credentials = own with { KeepsCapabilities = own.IsPrivileged && (value != 0 || own.User.Effective != 0) };
        }

        return option switch
        {
            GetKeeps => own.KeepsCapabilities ? 1 : 0,
            ReadBound when value is >= 0 and <= LastCapability => (ContainerCapabilities >> (int)value) & 1,
            DropBound => own.IsPrivileged ? 0 : -ErrorNumber.NotPermitted,
            SetKeeps or GetSecureBits or GetNoNewPrivileges or Ambient => 0,
            _ => -ErrorNumber.InvalidArgument,
        };
    }

    private static void Register(CallTable table, string kind, Func<Credentials, Ids> get, Func<Credentials, Ids, Credentials> replace)
    {
        table.Add($"get{kind}", call => (uint)Of(call).Real);
        table.Add($"gete{kind} setfs{kind}", call => (uint)Of(call).Effective);
        table.Add($"getres{kind}", call => Write(call.Thread, Of(call), real: call.A, effective: call.B, saved: call.C));
        table.Add($"set{kind}", call => SetOne(call, id: (int)call.A));
        table.Add($"setre{kind}", call => SetTwo(call, real: (int)call.A, effective: (int)call.B));
        table.Add($"setres{kind}", call => Set(call, real: (int)call.A, effective: (int)call.B, saved: (int)call.C));

        Ids Of(SystemCall call) => get(call.Process.Credentials);

        long SetOne(SystemCall call, int id) =>
            call.Process.Credentials.IsPrivileged ? Set(call, id, id, id) : Set(call, Unchanged, id, Unchanged);

        long SetTwo(SystemCall call, int real, int effective)
        {
            bool saves = real != Unchanged || (effective != Unchanged && effective != Of(call).Real);
            return Set(call, real, effective, saves ? Or(effective, Of(call).Effective) : Unchanged);
        }

        long Set(SystemCall call, int real, int effective, int saved)
        {
            Ids old = Of(call), ids = new(Or(real, old.Real), Or(effective, old.Effective), Or(saved, old.Saved));
            if (!call.Process.Credentials.IsPrivileged && !Array.TrueForAll([ids.Real, ids.Effective, ids.Saved], old.Contains))
            {
                return -ErrorNumber.NotPermitted;
            }

            call.Process.Credentials = replace(call.Process.Credentials, ids);
            return 0;
        }

        static int Or(int wanted, int old) => wanted == Unchanged ? old : wanted;
    }

    // Entry scripts change their user with `chroot --userspec=USER /`.
    private static long ChangeRoot(SystemCall call, long path)
    {
        Target target = NativeFiles.At(call, NativeFiles.WorkingFolder, path);
        if (target.Error != 0)
        {
            return -target.Error;
        }

        return NativeFiles.Of(call.Program).StatusOf(target) switch
        {
            null => -ErrorNumber.NoSuchFile,
            { Type: not NodeStatus.Folder } => -ErrorNumber.NotDirectory,
            _ => call.Process.Credentials.IsPrivileged && target.Place.Length == 0 ? 0 : -ErrorNumber.NotPermitted,
        };
    }

    private static long Write(NativeThread thread, Ids ids, long real, long effective, long saved)
    {
        thread.Write(real, ids.Real);
        thread.Write(effective, ids.Effective);
        thread.Write(saved, ids.Saved);
        return 0;
    }

    private static long GetGroups(SystemCall call, int room, long address)
    {
        int[] groups = [.. call.Process.Credentials.OtherGroups];
        if (room != 0 && room < groups.Length)
        {
            return -ErrorNumber.InvalidArgument;
        }

        call.Thread.Write(address, room == 0 ? [] : MemoryMarshal.AsBytes<int>(groups));
        return groups.Length;
    }

    private static long SetGroups(SystemCall call, int count, long address)
    {
        Credentials own = call.Process.Credentials;
        if (!own.IsPrivileged || count is < 0 or > GroupsMax)
        {
            return -(own.IsPrivileged ? ErrorNumber.InvalidArgument : ErrorNumber.NotPermitted);
        }

        int[] groups = [.. MemoryMarshal.Cast<byte, int>(call.Thread.Read(address, count * sizeof(int)))];
        call.Process.Credentials = own with { OtherGroups = [.. groups.Order()] };
        return 0;
    }

    // The first word holds the effective and the permitted set. Libraries ask for the version with an invalid header.
    private static long GetCapabilities(SystemCall call, long header, long sets)
    {
        const int SecondVersion = 0x2007_1026, ThirdVersion = 0x2008_0522;
        if (call.Thread.Read<int>(header) is not (SecondVersion or ThirdVersion))
        {
            call.Thread.Write(header, ThirdVersion);
            return sets == 0 ? 0 : -ErrorNumber.InvalidArgument;
        }

        long held = call.Process.Credentials.IsPrivileged ? ContainerCapabilities : 0;
        return call.Thread.WriteOptional(sets, held | (held << 32), 0, 0);
    }

    private static long SetCapabilities(SystemCall call, long sets) =>
        call.Process.Credentials.IsPrivileged || call.Thread.Read<long>(sets) == 0 ? 0 : -ErrorNumber.NotPermitted;
}
