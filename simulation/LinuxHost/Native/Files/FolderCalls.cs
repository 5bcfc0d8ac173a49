using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Disk;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The calls that list folders and change the working folder.</summary>
internal static class FolderCalls
{
    public static void Register(CallTable table)
    {
        table.Add("chdir", static call => Enter(call, NativeFiles.At(call, NativeFiles.WorkingFolder, call.A)));
        table.Add("fchdir", static call => Enter(call, NativeFiles.Of(call, call.A)));
        table.Add("getcwd", GetWorkingFolder);
        table.Add("getdents64", static call => NativeFiles.Of(call, call.A) switch
        {
            { Place: var place } when RemovedFolders.Contains(place) => -ErrorNumber.NoSuchFile,
            { File: HostedFile { Inode: null } folder } => List(call, folder),
            { Error: var error } => -(error != 0 ? error : ErrorNumber.NotDirectory),
        });
    }

    private static long Enter(SystemCall call, Target folder)
    {
        int error = folder.Error != 0 ? folder.Error
            : NativeFiles.Of(call.Program).StatusOf(folder) is not { } status ? ErrorNumber.NoSuchFile
            : status.Type != NodeStatus.Folder ? ErrorNumber.NotDirectory
            : 0;
        if (error == 0)
        {
            call.Process.WorkingFolder = MachineFiles.Decode($"/{folder.Place}");
        }

        return -error;
    }

    private static long GetWorkingFolder(SystemCall call)
    {
        if (RemovedFolders.Contains(call.Process.WorkingFolder))
        {
            return -ErrorNumber.NoSuchFile;
        }

        byte[] bytes = Encoding.UTF8.GetBytes($"{call.Process.WorkingFolder}\0");
        if ((ulong)bytes.Length > (ulong)call.B)
        {
            return -ErrorNumber.OutOfRange;
        }

        call.Thread.Write(call.A, bytes);
        return bytes.Length;
    }

    // The position counts the names that the folder had when the listing began, so that removing entries meanwhile skips none.
    private static long List(SystemCall call, HostedFile folder)
    {
        const int NextAt = 8, LengthAt = 16, TypeAt = 18, NameAt = 19, Alignment = 8, TypeShift = 12;
        NativeFiles files = NativeFiles.Of(call.Program);
        files.Lower.Self = call.Process;
        if (folder.Position == 0 || folder.Listing is null)
        {
            folder.Listing = [".", "..", .. MachineFiles.List(call.Program.Machine, folder.Path, files.Lower.Names(folder.Path))];
        }

        var records = new ArrayBufferWriter<byte>();
        for (; folder.Position < folder.Listing.Count; folder.Position++)
        {
            string name = folder.Listing[(int)folder.Position];
            string place = name switch
            {
                "." => folder.Path,
                ".." => DiskPath.DirectoryOf(folder.Path),
                _ => DiskPath.Join(folder.Path, MachineFiles.Encode(name)),
            };
            if (files.StatusOf(new Target(0, place)) is not { } status)
            {
                continue;
            }

            int length = (NameAt + Encoding.UTF8.GetByteCount(name) + Alignment) / Alignment * Alignment;
            if (records.WrittenCount + length > (uint)call.C)
            {
                break;
            }

            Span<byte> record = records.GetSpan(length);
            BinaryPrimitives.WriteInt64LittleEndian(record, status.Number);
            BinaryPrimitives.WriteInt64LittleEndian(record[NextAt..], folder.Position + 1);
            BinaryPrimitives.WriteInt16LittleEndian(record[LengthAt..], (short)length);
            record[TypeAt] = (byte)(status.Type >> TypeShift);
            Encoding.UTF8.GetBytes(name, record[NameAt..]);
            records.Advance(length);
        }

        call.Thread.Write(call.B, records.WrittenSpan);
        return records.WrittenCount == 0 && folder.Position < folder.Listing.Count ? -ErrorNumber.InvalidArgument : records.WrittenCount;
    }
}
