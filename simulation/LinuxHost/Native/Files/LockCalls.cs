using SimGraph.Hosting.Native.Processes;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The calls that lock files and ranges.</summary>
internal static class LockCalls
{
    private const int Get = 5, Set = 6, GetOfFile = 36, SetOfFile = 37;
    private const short ReadLock = 0, WriteLock = 1, Unlocked = 2;

    public static async ValueTask<long> LockFileAsync(SystemCall call)
    {
        const int Shared = 1, Exclusive = 2, WithoutWaiting = 4, Unlock = 8;
        int operation = (int)call.B;
        Target target = NativeFiles.Of(call, call.A);
        if (target.File is not SeekableFile file || (operation & ~WithoutWaiting) is not (Shared or Exclusive or Unlock))
        {
            return -(target.Error != 0 ? target.Error : ErrorNumber.InvalidArgument);
        }

        FileLocks locks = call.Program.Shared.Locks;
        while (!locks.TryChange(call.Program, file, operation))
        {
            if ((operation & WithoutWaiting) != 0)
            {
                return -ErrorNumber.TryAgain;
            }

            // The owner may be a process of another machine, whose steps do not wake this one.
            long deadline = call.Program.Now + TimeCalls.Second;
            WaitResult result = await call.Thread.WaitAsync(() => locks.IsFree(call.Program, file, operation), "a file lock", deadline);
            if (result == WaitResult.Interrupted)
            {
                return call.Thread.Interrupted(mayRestart: true);
            }
        }

        NativeFiles.Of(call.Program).Locks.OnChange(file);
        return 0;
    }

    /// <summary>Handles the commands of <c>fcntl</c> for record locks.</summary>
    public static async ValueTask<long> LockRangeAsync(SystemCall call, OpenFile open)
    {
        int command = (int)call.B;
        Request request = call.Thread.Read<Request>(call.C);
        if (open is not SeekableFile file || RangeOf(call, file, request) is not { } range)
        {
            return -ErrorNumber.InvalidArgument;
        }

        RecordLocks locks = NativeFiles.Of(call.Program).Locks;
        if (command is Get or GetOfFile)
        {
            call.Thread.Write(call.C, locks.FindConflict(range) is not { } other ? request with { Type = Unlocked } : request with
            {
                Type = other.IsExclusive ? WriteLock : ReadLock,
                Whence = 0,
                Start = other.Start,
                Length = other.End == long.MaxValue ? 0 : other.End - other.Start,
                ProcessId = other.ProcessId,
            });
            return 0;
        }

        if (request.Type != Unlocked && !(range.IsExclusive ? file.IsWritable : file.IsReadable))
        {
            return -ErrorNumber.BadDescriptor;
        }

        while (request.Type != Unlocked && locks.FindConflict(range) is not null)
        {
            if (command is Set or SetOfFile)
            {
                return -ErrorNumber.TryAgain;
            }

            if (await call.Thread.WaitAsync(() => locks.FindConflict(range) is null, "a record lock") == WaitResult.Interrupted)
            {
                return call.Thread.Interrupted(mayRestart: true);
            }
        }

        locks.Set(range, locks: request.Type != Unlocked);
        locks.OnChange(file);
        return 0;
    }

    // Returns null for an invalid request.
    private static RecordLocks.Range? RangeOf(SystemCall call, SeekableFile file, Request request)
    {
        const short FromStart = 0, FromHere = 1, FromEnd = 2;
        bool isOfFile = (int)call.B >= GetOfFile;
        long origin = request.Start + (request.Whence == FromHere ? file.Position : request.Whence == FromEnd ? file.Length : 0);
        long start = origin + Math.Min(request.Length, 0);
        long end = request.Length == 0 ? long.MaxValue : origin + Math.Max(request.Length, 0);
        return request.Type is < ReadLock or > Unlocked || request.Whence is < FromStart or > FromEnd || start < 0 || end <= start ? null
            : new(isOfFile ? file : call.Process.Descriptors, isOfFile ? -1 : call.Process.Id, file, start, end, request.Type == WriteLock);
    }

    /// <summary>A <c>flock</c> structure, with its padding.</summary>
    private readonly record struct Request(short Type, short Whence, int Gap, long Start, long Length, int ProcessId, int End);
}
