using System.Diagnostics;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix.Libraries;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>
/// Makes the keys and signatures of OpenSSL depend only on the seed. The length of an ECDSA signature varies with its random number, so
/// even a run that only counts the bytes of a TLS handshake would not repeat otherwise.
/// </summary>
internal static unsafe partial class OpenSslRandom
{
    /// <summary>Replaces the generator for the rest of the operating system process.</summary>
    public static void Install() => OpenSslGenerator.Replace(&Fill);

    [UnmanagedCallersOnly]
    private static int Fill(byte* buffer, int length)
    {
        if (Caller.Process is not { } process || Caller.Unsimulated(IsInitializingLibrary))
        {
            return GetRealRandom(buffer, length, flags: 0) == length ? 1 : 0;
        }

        process.Randomness.NextBytes(new Span<byte>(buffer, length));
        return 1;
    }

    // This creates and discards a TLS context, but only in the first run of a warm process. It must not consume the program's numbers.
    private static bool IsInitializingLibrary() => Array.Exists(
        new StackTrace().GetFrames(),
        static frame => frame.GetMethod() is { Name: "EnsureLibSslInitialized" } or { DeclaringType.Name: "SslInitializer" });

    [LibraryImport("libc", EntryPoint = "getrandom")]
    private static partial nint GetRealRandom(byte* buffer, nint length, int flags);
}
