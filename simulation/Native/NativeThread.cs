using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Native;

/// <summary>A thread of a native program.</summary>
internal sealed class NativeThread(NativeProcess process, int id)
{
    public NativeProcess Process => process;

    /// <summary>The simulated thread id.</summary>
    public int Id => id;

    /// <summary>The pending signals of the thread and its process. Signal n is bit n - 1.</summary>
    public ulong PendingSignals => throw new NotImplementedException();

    public void Read(long address, Span<byte> bytes) => throw new NotImplementedException();

    public byte[] Read(long address, int count) => throw new NotImplementedException();

    public T Read<T>(long address)
        where T : unmanaged => throw new NotImplementedException();

    public string ReadText(long address) => throw new NotImplementedException();

    public void Write(long address, ReadOnlySpan<byte> bytes) => throw new NotImplementedException();

    public void Write<T>(long address, T value)
        where T : unmanaged => Write(address, MemoryMarshal.AsBytes(new ReadOnlySpan<T>(in value)));

    public ValueTask<WaitResult> WaitAsync(
        Func<bool>? until, string what, long deadline = NativeProgram.Never, bool isInterruptible = true, ulong? signalMask = null) =>
        throw new NotImplementedException();

    public long Interrupted(bool mayRestart) => throw new NotImplementedException();

    public void Signal(int signal) => throw new NotImplementedException();

    public bool TryTakeSignal(ulong mask, out SignalInfo info) => throw new NotImplementedException();

    public long Substitute(string call, params ReadOnlySpan<long> arguments) => throw new NotImplementedException();

    public long Inject(string call, params ReadOnlySpan<long> arguments) => throw new NotImplementedException();
}
