namespace SimGraph.Hosting.Native.Tracing;

// Saves the state of a real thread, and gives it to another.
internal sealed unsafe partial class Tracee
{
    private const int Release = 17;
    private const int SetRegisterSet = 0x4205;
    private const int VectorBytesMax = 16 * 1024;

    /// <summary>Like <see cref="Call"/>, for a call that must succeed.</summary>
    public long Require(string call, params ReadOnlySpan<long> arguments) =>
        RealKernel.Require(Call(CallNames.NumberOf(call), arguments), call);

    /// <summary>For a thread at a call. Until <see cref="Restore"/>, it blocks all signals, so that injected calls consume none.</summary>
    public SavedThread Save()
    {
        const string Label = "SigPnd:\t";
        const int MaskDigits = 16, SignalStackBytes = 24;
        string status = RealKernel.ReadText($"/proc/{Id}/status");
        ulong pending = Convert.ToUInt64(status.Substring(status.IndexOf(Label, StringComparison.Ordinal) + Label.Length, MaskDigits), 16);
        byte[] vectors = new byte[VectorBytesMax];
        vectors = vectors[..TransferVectors(GetRegisterSet, vectors)];
        var saved = new SavedThread(_registers, vectors, Mask, pending & ~Signals.Bit(Signals.Stop), new byte[SignalStackBytes]);
        Block(ulong.MaxValue);
        long stack = tracer.Pages.Stage(saved.SignalStack);
        Require("sigaltstack", 0, stack);
        _ = TryRead(stack, saved.SignalStack);
        return saved;
    }

    /// <summary>Stops the thread at its saved call again.</summary>
    public void Restore(SavedThread saved)
    {
        Load(CallNames.NumberOf("pause"), []);
        while (Expect(Step(Continue)) != CallStop)
        {
        }

        (ChangeRegisters(), IsAtCall) = (saved.Registers, true);
        Block(saved.Mask);
    }

    /// <summary>Continues as another real thread, which blocks all signals.</summary>
    public void MoveTo(Tracee copy, SavedThread saved)
    {
        (Id, processId, IsAtCall) = (copy.Id, copy.ProcessId, false);
        Require("sigaltstack", tracer.Pages.Stage(saved.SignalStack));
        Restore(saved);
        TransferVectors(SetRegisterSet, saved.Vectors);
        (ulong unsent, Doorbells) = (Doorbells, saved.Pending);
        Ring(saved.Pending);
        Doorbells = unsent;
    }

    /// <summary>Returns a new stopped thread, of this process or of a fork with the same parent.</summary>
    public Tracee Clone(bool isThread)
    {
        const long Thread = 0x5_0F00, Sibling = 0x8000 | Signals.Child;
        int created = (int)Require("clone", isThread ? Thread : Sibling);
        var clone = new Tracee(tracer, created, isThread ? processId : created);
        clone.Adopt(this);
        return clone;
    }

    /// <summary>Ends the tracing, and lets the thread wait for a real descriptor. Without a tracer, any trapped call would fail.</summary>
    public void DetachReading(long descriptor)
    {
        Load(CallNames.NumberOf("read"), [descriptor, SharedPages.Address, sizeof(long)]);
        Registers registers = _registers;
        _ = Request(SetRegisters, 0, (long)&registers);
        RealKernel.Require(Request(Release, 0, 0), "detaching from a process");
    }

    private void Block(ulong mask)
    {
        RealKernel.Require(Request(SetSignalMask, sizeof(ulong), (long)&mask), "blocking signals");
        _mask = null;
    }

    private int TransferVectors(int request, byte[] vectors)
    {
        const int ExtendedState = 0x202;
        fixed (byte* first = vectors)
        {
            long* part = stackalloc long[] { (long)first, vectors.Length };
            RealKernel.Require(Request(request, ExtendedState, (long)part), "transferring vector registers");
            return (int)part[1];
        }
    }

    internal sealed record SavedThread(Registers Registers, byte[] Vectors, ulong Mask, ulong Pending, byte[] SignalStack);
}
