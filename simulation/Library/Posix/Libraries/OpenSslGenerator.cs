using System.Runtime.InteropServices;

namespace SimGraph.Posix.Libraries;

/// <summary>The source of all random numbers of OpenSSL.</summary>
internal static unsafe class OpenSslGenerator
{
    // The function pointers of a RAND_METHOD. OpenSSL skips those that are null.
    private const int BytesSlot = 1, PseudoRandomSlot = 4, StatusSlot = 5, Slots = 6;

    /// <summary>The function with which OpenSSL itself fills a buffer; null without the library.</summary>
    public static delegate* unmanaged<byte*, int, int> FindOriginal() => Export("libcrypto", "RAND_OpenSSL") is not 0 and nint getMethod
        ? (delegate* unmanaged<byte*, int, int>)((delegate* unmanaged<void**>)getMethod)()[BytesSlot] : null;

    /// <summary>Replaces that function for the rest of the real process. It returns 1 for success.</summary>
    public static void Replace(delegate* unmanaged<byte*, int, int> fill)
    {
        if (Export("libcrypto", "RAND_set_rand_method") is not 0 and nint setMethod)
        {
            var method = (void**)NativeMemory.AllocZeroed(Slots, (nuint)sizeof(nint));
            method[BytesSlot] = method[PseudoRandomSlot] = fill;
            method[StatusSlot] = (delegate* unmanaged<int>)&IsSeeded;
            _ = ((delegate* unmanaged<void**, int>)setMethod)(method);
        }
    }

    /// <summary>Returns the address of a function of <c>libcrypto</c> or <c>libssl</c>; 0 if it is not installed.</summary>
    public static nint Export(string library, string function) =>
        (NativeLibrary.TryLoad($"{library}.so.3", out nint loaded) || NativeLibrary.TryLoad($"{library}.so.1.1", out loaded))
        && NativeLibrary.TryGetExport(loaded, function, out nint address) ? address : 0;

    [UnmanagedCallersOnly]
    private static int IsSeeded() => 1;
}
