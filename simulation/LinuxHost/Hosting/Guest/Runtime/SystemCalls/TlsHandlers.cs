// SslStream encrypts with one call of OpenSSL, which reaches the real library.
//
// Reports show what a .NET program writes to an SslStream over TCP, but not what a native program encrypts.

using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Records the plaintext of TLS connections for reports.</summary>
internal static unsafe partial class TlsHandlers
{
    public static int SslWrite(nint session, byte* plaintext, int count, int* error, ref bool real)
    {
        real = true;
        if (Caller.Process is ({ Machine.World.Trace.IsRecording: true } or { Tls.IsTapped: true }) and var process)
        {
            process.Tls.Plaintext = count > 0 ? new ReadOnlySpan<byte>(plaintext, count).ToArray() : null;
        }

        return 0;
    }

    public static int SslEncrypt(
        nint session, byte* plaintext, int count, byte* ciphertext, int room, int* written, int* pending, int* error, ref bool real)
    {
        _ = SslWrite(session, plaintext, count, error, ref real);
        if (Caller.Process is not { Tls: { Plaintext: not null } records })
        {
            return 0;
        }

        real = false;
        int result = Caller.Unsimulated(() => Encrypt(session, plaintext, count, ciphertext, room, written, pending, error));
        records.OnEncrypted(new ReadOnlySpan<byte>(ciphertext, *written));
        return result;
    }

    [LibraryImport("libSystem.Security.Cryptography.Native.OpenSsl", EntryPoint = "CryptoNative_SslEncrypt")]
    private static partial int Encrypt(
        nint session, byte* plaintext, int count, byte* ciphertext, int room, int* written, int* pending, int* error);
}
