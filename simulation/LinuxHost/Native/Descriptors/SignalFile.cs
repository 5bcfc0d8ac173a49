using System.Runtime.InteropServices;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Descriptors;

/// <summary>A signalfd. It returns the signals of the thread that reads it, also after a fork.</summary>
internal sealed class SignalFile(NativeProgram program) : EventFile(program)
{
    private const int RecordBytes = 128;
    private const int ChildSignal = 17;
    private const ulong KillAndStop = (1UL << 8) | (1UL << 18);

    public ulong Mask { get; set => field = value & ~KillAndStop; }

    public override PollEvents Poll(NativeThread thread) => (thread.PendingSignals & Mask) != 0 ? PollEvents.In : 0;

    public override long Read(NativeThread thread, Buffers target)
    {
        int done = 0;
        while (done + RecordBytes <= target.Length && thread.TryTakeSignal(Mask, out SignalInfo info))
        {
            // A signalfd_siginfo: the signal, the code, the sender and its user, and either the status or the value.
            int[] words = new int[RecordBytes / sizeof(int)];
            (words[0], words[2], words[3], words[4]) = (info.Signal, info.Code, info.Sender, info.Sender == 0 ? 0 : NativeProcess.User);
            if (info.Signal == ChildSignal)
            {
                words[10] = (int)info.Status;
            }
            else
            {
                (words[11], words[12], words[13]) = ((int)info.Status, (int)info.Status, (int)(info.Status >> 32));
            }

            done += target.Scatter(MemoryMarshal.AsBytes(words.AsSpan()), done);
        }

        return done > 0 ? done : target.Length < RecordBytes ? -ErrorNumber.InvalidArgument : -ErrorNumber.TryAgain;
    }
}
