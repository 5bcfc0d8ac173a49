using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Native.Tracing;
using static SimGraph.Hosting.Native.Processes.AuxiliaryVector;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>
/// The stack with which a program begins. It has the arguments and variables of the real one, but nothing that depends on the kernel, the
/// real user or a real path. From its start: the lists, the auxiliary vector, random bytes, the name of the platform, and the texts.
/// </summary>
internal sealed class FirstStack
{
    private const int RandomByteCount = 16, Alignment = 16;

    // The largest signal frame of current processors.
    private const int SignalFrameBytes = 11_952;

    private readonly NativeThread _thread;
    private readonly byte[] _texts;
    private readonly long[] _words;

    /// <param name="thread">A thread that has not executed any instruction of its program.</param>
    /// <param name="realEnd">The end of the stack that the kernel has built.</param>
    /// <param name="end">The end of this stack.</param>
    /// <param name="path">The simulated path of the program. Some programs find their files through it.</param>
    /// <param name="moved">Translates an address of the program or its loader.</param>
    public FirstStack(NativeThread thread, long realEnd, long end, string path, Func<long, long> moved)
    {
        _thread = thread;
        long realStart = thread.Tracee.Registers.Rsp;
        byte[] real = thread.Read(realStart, (int)(realEnd - realStart));
        Span<long> words = MemoryMarshal.Cast<byte, long>(real.AsSpan());
        int count = (int)words[0];
        long[] lists = words.Slice(1, count + words[(count + 2)..].IndexOf(0) + 2).ToArray();

        var vector = new AuxiliaryVector(thread);
        long realName = vector[ProgramName], realTexts = lists.FirstOrDefault(static address => address != 0, realName);
        byte[] name = Encoding.UTF8.GetBytes(path + '\0');
        _texts = [.. "x86_64\0"u8, .. real.AsSpan((int)(realTexts - realStart), (int)(realName - realTexts)), .. name];
        Name = end - sizeof(long) - name.Length;
        PlatformName = end - sizeof(long) - _texts.Length;

        long shift = Name - realName;
        Arguments = realTexts + shift;
        Variables = lists[count + 1] == 0 ? Name : lists[count + 1] + shift;
        _words = [count, .. lists.Select(address => address == 0 ? 0 : address + shift), .. VectorOf(vector, moved)];
    }

    public long Start => (Random - (_words.Length * sizeof(long))) & -Alignment;

    /// <summary>The address of the text of the first argument.</summary>
    public long Arguments { get; }

    public long Variables { get; }

    public long Name { get; }

    private long PlatformName { get; }

    private long Random => (PlatformName - RandomByteCount) & -Alignment;

    public void Write()
    {
        // NativeThread.Write would add the features of the real processor to the hash of the run.
        if (!_thread.Tracee.TryWrite(Start, MemoryMarshal.AsBytes(_words.AsSpan())) || !_thread.Tracee.TryWrite(PlatformName, _texts))
        {
            throw new TracingException("the stack of a program cannot be written");
        }

        MachineCalls.WriteRandom(_thread, Random, RandomByteCount);
    }

    private long[] VectorOf(AuxiliaryVector real, Func<long, long> moved)
    {
        const int SegmentBytes = 4, PageBytes = 6, Flags = 8, Platform = 15, Features = 16, TicksPerSecond = 17, IsSecure = 23;
        const int MoreFeatures = 26, SignalStackMin = 51;
        (Credentials.Ids user, Credentials.Ids group) = _thread.Process.Credentials;
        return
        [
            AuxiliaryVector.ClockLibrary, SharedPages.Address,
            SignalStackMin, SignalFrameBytes,
            Features, real[Features],
            PageBytes, SharedPages.PageBytes,
            TicksPerSecond, 100,
            SegmentTable, moved(real[SegmentTable]),
            SegmentBytes, real[SegmentBytes],
            SegmentCount, real[SegmentCount],
            LoaderBase, moved(real[LoaderBase]),
            Flags, 0,
            Entry, moved(real[Entry]),
            User, user.Real,
            EffectiveUser, user.Effective,
            Group, group.Real,
            EffectiveGroup, group.Effective,
            IsSecure, 0,
            RandomBytes, Random,
            MoreFeatures, 0,
            ProgramName, Name,
            Platform, PlatformName,
            0, 0,
        ];
    }
}
