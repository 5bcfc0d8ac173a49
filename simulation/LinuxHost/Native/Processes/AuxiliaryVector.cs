namespace SimGraph.Hosting.Native.Processes;

/// <summary>The values that Linux passes to a new program. On the stack, they follow the arguments and the variables.</summary>
internal sealed class AuxiliaryVector
{
    public const int SegmentTable = 3, SegmentCount = 5, LoaderBase = 7, Entry = 9;
    public const int User = 11, EffectiveUser = 12, Group = 13, EffectiveGroup = 14, RandomBytes = 25, ProgramName = 31, ClockLibrary = 33;

    private readonly NativeThread _thread;
    private readonly Dictionary<long, long> _addresses = [];

    /// <param name="thread">A thread that has not executed any instruction of its program.</param>
    public AuxiliaryVector(NativeThread thread)
    {
        _thread = thread;
        long address = thread.Tracee.Registers.Rsp;
        address += sizeof(long) * (thread.Read<long>(address) + 2);
        address += sizeof(long) * (ExecCalls.ReadList(thread, address).Count + 1);
        for (; thread.Read<long>(address) is not 0 and long kind; address += 2 * sizeof(long))
        {
            _addresses[kind] = address + sizeof(long);
        }
    }

    /// <summary>A value that this kernel does not pass cannot be set.</summary>
    public long this[int kind]
    {
        get => _thread.Read<long>(_addresses[kind]);
        set => _ = _addresses.TryGetValue(kind, out long address) && _thread.Tracee.TryWrite(address, BitConverter.GetBytes(value));
    }
}
