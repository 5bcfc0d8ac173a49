using System.Diagnostics;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>
/// Makes the keys and signatures of OpenSSL depend only on the seed. The length of an ECDSA signature varies with its random number, so
/// even a run that only counts the bytes of a TLS handshake would not repeat otherwise.
/// </summary>
internal static unsafe partial class OpenSslRandom
{
    // The function pointers of a RAND_METHOD. OpenSSL skips those that are null.
    private const int BytesSlot = 1, PseudoRandomSlot = 4, StatusSlot = 5, Slots = 6;

    /// <summary>Replaces the generator for the rest of the operating system process.</summary>
    public static void Install()
    {
        if (!(NativeLibrary.TryLoad("libcrypto.so.3", out nint library) || NativeLibrary.TryLoad("libcrypto.so.1.1", out library))
            || !NativeLibrary.TryGetExport(library, "RAND_set_rand_method", out nint setMethod))
        {
            return;
        }

        var method = (void**)NativeMemory.AllocZeroed(Slots, (nuint)sizeof(nint));
        method[BytesSlot] = method[PseudoRandomSlot] = (delegate* unmanaged<byte*, int, int>)&Fill;
        method[StatusSlot] = (delegate* unmanaged<int>)&IsSeeded;
        _ = ((delegate* unmanaged<void**, int>)setMethod)(method);
    }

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

    [UnmanagedCallersOnly]
    private static int IsSeeded() => 1;

    [LibraryImport("libc", EntryPoint = "getrandom")]
    private static partial nint GetRealRandom(byte* buffer, nint length, int flags);
}
