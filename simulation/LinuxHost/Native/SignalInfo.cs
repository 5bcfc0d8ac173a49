using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Native;

/// <summary>A pending signal.</summary>
/// <param name="Signal">Its number.</param>
/// <param name="Code">Its <c>si_code</c>.</param>
/// <param name="Sender">The id of the sending process or timer, or 0.</param>
/// <param name="Status">The <c>si_status</c> of a SIGCHLD, or the <c>si_value</c> of a timer.</param>
internal readonly record struct SignalInfo(int Signal, int Code = 0, int Sender = 0, long Status = 0)
{
    /// <summary>The size of a <c>siginfo_t</c>.</summary>
    public const int Bytes = 128;

    public const int FromKernel = 0x80;
    public const int FromTimer = -2;
    public const int ToThread = -6;

    public byte[] ToBytes()
    {
        byte[] bytes = new byte[Bytes];
        int user = Code is FromKernel or FromTimer ? 0 : NativeProcess.User;
        MemoryMarshal.AsBytes([Signal, 0, Code, 0, Sender, user, (int)Status, (int)(Status >> 32)]).CopyTo(bytes);
        return bytes;
    }
}
