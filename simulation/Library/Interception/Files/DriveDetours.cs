using SimGraph.Posix;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Every path is on the one disk of its machine.</summary>
internal static class DriveDetours
{
    private const string Drive = "System.IO.DriveInfo, System.IO.FileSystem.DriveInfo";
    private const long CapacityMax = 1L << 40;

    [Replaces(Drive, "GetDrives")]
    private static DriveInfo[] GetDrives() => Array.ConvertAll(GetRoots(), static root => new DriveInfo(root));

    [Replaces("System.IO.Directory", "GetLogicalDrives")]
    [Replaces("System.Environment", "GetLogicalDrives")]
    private static string[] GetRoots() => [Places.RealPathOf(string.Empty)!];

    [Replaces(Drive, "get_DriveType")]
    private static DriveType GetKind(DriveInfo drive) =>
        FileCalls.StatusOf(drive.Name) is null ? DriveType.NoRootDirectory : DriveType.Fixed;

    [Replaces(Drive, "get_DriveFormat")]
    private static string GetFormat(DriveInfo drive)
    {
        _ = ImageOf(drive);
        return "ext4";
    }

    [Replaces(Drive, "get_TotalSize")]
    private static long GetCapacity(DriveInfo drive) => Math.Min(ImageOf(drive).CapacityBytes, CapacityMax);

    [Replaces(Drive, "get_AvailableFreeSpace")]
    [Replaces(Drive, "get_TotalFreeSpace")]
    private static long GetFreeSpace(DriveInfo drive) => Math.Min(ImageOf(drive).BytesFree, GetCapacity(drive) - ImageOf(drive).BytesUsed);

    private static DiskImage ImageOf(DriveInfo drive) => PathCalls.Stat(drive.Name, followsLast: true, out _) switch
    {
        0 => InterceptedRun.Current.Process.Machine.Disk.Image,
        ErrorNumber.NoSuchFile => throw new DriveNotFoundException($"Could not find the drive '{drive.Name}'."),
        var error => throw FileCalls.ExceptionOf(error, drive.Name),
    };
}
