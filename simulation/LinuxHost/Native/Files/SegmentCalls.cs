using System.Runtime.InteropServices;
using SimGraph.Posix;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Native.Files;

/// <summary>The System V shared memory of a program. PostgreSQL counts the processes that have attached its segment.</summary>
internal sealed class SegmentCalls(NativeProgram program)
{
    private const int Private = 0, PageBytes = 4096;

    // The index is the id.
    private readonly List<Segment> _segments = [];

    private MemoryFiles Memory => NativeFiles.Of(program).Memory;

    public static void Register(CallTable table)
    {
        table.Add("shmget", static call => Of(call).Get(call));
        table.Add("shmat", static call =>
            Of(call).Find(id: call.A) is { } segment ? Attach(call, segment, start: call.B, flags: call.C) : -ErrorNumber.InvalidArgument);
        table.Add("shmctl", static call => Of(call).Control(call, id: call.A, command: (int)call.B, address: call.C));
        table.Add("shmdt", static call => Of(call).Detach(call));
    }

    private static SegmentCalls Of(SystemCall call) => call.Program.State(static program => new SegmentCalls(program));

    private static long Attach(SystemCall call, Segment segment, long start, long flags)
    {
        const int ReadOnly = 0x1000, Readable = 1, FixedUnlessTaken = 0x10_0000;
        bool writes = (flags & ReadOnly) == 0;
        var view = new MappingCalls.Request(
            Start: start,
            Length: segment.Node.Memory.Length,
            Protection: Readable | (writes ? SharedMemory.Writable : 0),
            Flags: SharedMemory.Shared | (start == 0 ? 0 : FixedUnlessTaken),
            Offset: 0);
        long address = MappingCalls.Map(call, view, segment.Node.Memory.Path, writes);
        return address == -ErrorNumber.FileExists ? -ErrorNumber.InvalidArgument : address;
    }

    // A removed segment lives until its last process has detached it.
    private Segment? Find(long id)
    {
        Segment? segment = _segments.ElementAtOrDefault((int)id);
        if (segment is { IsRemoved: true, Node.References: > 0 } && CountAttachments(segment) == 0)
        {
            Memory.Release(segment.Node);
        }

        return segment is { Node.References: > 0 } ? segment : null;
    }

    private long Get(SystemCall call)
    {
        const int Creates = 0x200, Exclusive = 0x400;
        int key = (int)call.A;
        if (key != Private && _segments.FindIndex(segment => segment.Key == key && !segment.IsRemoved) is var id and >= 0)
        {
            return (call.C & (Creates | Exclusive)) == (Creates | Exclusive) ? -ErrorNumber.FileExists
                : call.B > _segments[id].Length ? -ErrorNumber.InvalidArgument
                : id;
        }

        if ((key != Private && (call.C & Creates) == 0) || call.B is <= 0 or > MemoryFiles.BytesMax)
        {
            return key != Private && (call.C & Creates) == 0 ? -ErrorNumber.NoSuchFile : -ErrorNumber.InvalidArgument;
        }

        MemoryNode node = Memory.Create((int)call.C & NodeStatus.AllPermissions);
        node.References++;
        if (!node.Memory.TryResize((call.B + PageBytes - 1) / PageBytes * PageBytes))
        {
            Memory.Release(node);
            return -ErrorNumber.NoMemory;
        }

        _segments.Add(new Segment(key, call.B, call.Process.Id, node, node.Memory.RealNumber));
        return _segments.Count - 1;
    }

    private long Control(SystemCall call, long id, int command, long address)
    {
        const int Remove = 0, Describe = 2, Command = 0xFF;
        if (Find(id) is not { } segment)
        {
            return -ErrorNumber.InvalidArgument;
        }

        (long user, long group) = call.Process.Credentials.Owner;
        switch (command & Command)
        {
            case Remove:
                segment.IsRemoved = true;
                _ = Find(id);
                return 0;
            case Describe:
                ReadOnlySpan<long> fields =
                [
                    (uint)(segment.IsRemoved ? Private : segment.Key) | (user << 32), group | (user << 32),
                    group | ((long)segment.Node.Permissions << 32), 0, 0, 0,
                    segment.Length, 0, 0, 0, segment.Creator, CountAttachments(segment), 0, 0,
                ];
                call.Thread.Write(address, MemoryMarshal.AsBytes(fields));
                return 0;
            default:
                return call.Program.Refuse(call, $"with the command {command}");
        }
    }

    private long Detach(SystemCall call)
    {
        if (MemoryMaps.Of(call.Process).FirstOrDefault(one => one.Start == call.A) is not { } view
            || _segments.FindIndex(segment => segment.RealNumber == view.Memory) is not (var id and >= 0))
        {
            return -ErrorNumber.InvalidArgument;
        }

        long result = call.Thread.Substitute("munmap", view.Start, view.End - view.Start);
        _ = Find(id);
        return result;
    }

    private int CountAttachments(Segment segment) =>
        program.Processes.Sum(process => MemoryMaps.Of(process).Count(view => view.Memory == segment.RealNumber));

    private sealed record Segment(int Key, long Length, int Creator, MemoryNode Node, long RealNumber)
    {
        public bool IsRemoved { get; set; }
    }
}
