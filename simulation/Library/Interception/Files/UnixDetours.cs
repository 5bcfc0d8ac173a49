// On Unix, parts of .NET make these calls themselves: the enumerator of folders, archives and the reader of versions. Each assembly has
// its own copy of the wrappers.

using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Answers the native calls with which .NET describes a file or the machine, so that none of them reaches the kernel.</summary>
internal static class UnixDetours
{
    private const string Core = "Interop/Sys", Zip = $"{Core}, System.IO.Compression.ZipFile", Tar = $"{Core}, System.Formats.Tar";

    /// <summary>Sets the errno, and returns the result of a call that has failed.</summary>
    public static int Fail(int errno)
    {
        Marshal.SetLastPInvokeError(errno);
        return -1;
    }

    [Replaces(Core, "Stat", Where = "Unix")]
    [Replaces(Zip, "Stat", Where = "Unix")]
    [Replaces(Tar, "Stat", Where = "Unix")]
    [Replaces($"{Core}, System.Diagnostics.FileVersionInfo", "Stat", Where = "Unix")]
    private static int Stat(string path, ref ValueType target) =>
        AsOwn(Answer(PathCalls.Stat(path, followsLast: true, out NodeStatus status), status, ref target), ref target);

    [Replaces(Core, "LStat", Where = "Unix")]
    private static int StatOwnLink(string path, ref ValueType target) => AsOwn(StatLink(path, ref target), ref target);

    [Replaces(Tar, "LStat", Where = "Unix")]
    private static int StatLink(string path, ref ValueType target) =>
        Answer(PathCalls.Stat(path, followsLast: false, out NodeStatus status), status, ref target);

    [Replaces(Core, "Stat", Where = "Unix")]
    private static int Stat(ReadOnlySpan<char> path, ref ValueType target) => Stat(path.ToString(), ref target);

    [Replaces(Core, "LStat", Where = "Unix")]
    private static int StatOwnLink(ReadOnlySpan<char> path, ref ValueType target) => StatOwnLink(path.ToString(), ref target);

    [Detour(Core, "FStat", Where = "Unix")]
    [Detour(Zip, "FStat", Where = "Unix")]
    private static bool StatHandle(SafeHandle handle, ref ValueType target, out int result)
    {
        FileFacts? facts = handle is SafeFileHandle file ? FileFacts.Of(file) : null;
        result = facts is { Exists: true } ? AsOwn(Answer(0, facts.Own, ref target), ref target) : 0;
        return facts is { Exists: true };
    }

    [Detour(Core, "LSeek", Where = "Unix")]
    private static bool Seek(SafeFileHandle handle, long offset, int origin, out long result) =>
        FileDetours.Seek(handle, offset, (SeekOrigin)origin, out result);

    [Replaces(Core, "ReadLink", Where = "Unix")]
    private static string? ReadLink(ReadOnlySpan<char> path)
    {
        Marshal.SetLastPInvokeError(PathCalls.ReadLink(path.ToString(), out string? target));
        return target;
    }

    [Replaces($"{Core}, System.IO.Pipes", "GetHostName", Where = "Unix")]
    [Replaces($"{Core}, System.Diagnostics.Process", "GetHostName", Where = "Unix")]
    private static string GetHostName() => InterceptedRun.Current.Process.Machine.Name;

    // An address of IPv6 may name its interface. The name ends with a zero.
    [Replaces($"{Core}, System.Net.Primitives", "InterfaceNameToIndex", Where = "Unix")]
    private static uint FindInterface(ReadOnlySpan<byte> name)
    {
        string wanted = Encoding.UTF8.GetString(name[..name.IndexOf((byte)0)]);
        Machine machine = InterceptedRun.Current.Process.Machine;
        return (uint)(Array.FindIndex(MachineAddresses.InterfacesOf(machine), one => one.Name == wanted) + 1);
    }

    [Replaces(Tar, "GetUserNameFromPasswd", Where = "Unix")]
    private static string GetUser() => ProgramUser.Name;

    [Replaces(Tar, "TryGetGroupName", Where = "Unix")]
    private static bool TryGetGroup(uint number, out string name) => (name = ProgramUser.Name) is not null;

    // .NET finds the umask with a temporary file, and would do that only in the first run of the real process.
    [Replaces("System.Formats.Tar.TarHelpers, System.Formats.Tar", "get_UMask", Where = "Unix")]
    private static UnixFileMode GetUmask() => (UnixFileMode)FileCalls.Umask;

    private static int Answer(int error, NodeStatus status, ref ValueType target)
    {
        Machine machine = InterceptedRun.Current.Process.Machine;
        StatusIn(ref target) = FileStatus.Of(status, machine.Index, machine.World.Options.Start) with { HardLinkCount = status.Links };
        return error == 0 ? 0 : Fail(error);
    }

    // .NET compares the owner with the real user, to tell whether a file is read-only.
    private static int AsOwn(int result, ref ValueType target)
    {
        StatusIn(ref target).Uid = GetEUid(null);
        return result;
    }

    // The parameter refers to .NET's own structure, which has no name here.
    private static ref FileStatus StatusIn(ref ValueType target) => ref Unsafe.As<ValueType, FileStatus>(ref target);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern uint GetEUid([UnsafeAccessorType("Interop+Sys, System.Private.CoreLib")] object? type);
}
