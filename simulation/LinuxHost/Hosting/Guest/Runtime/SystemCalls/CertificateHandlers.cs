// OpenSSL opens files and reads variables through the C library, where it would find those of the real machine. So the process reads each
// file itself, with the faults of its disk, and OpenSSL receives a copy in memory.
//
// Certificate files and the user's stores belong to the program's machine. New keys and signatures depend only on the seed. Revocation
// lists are not cached. OpenSSL's own configuration, engines and providers read real files.

using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Gives OpenSSL the certificate files and the trust settings of the calling process.</summary>
internal static unsafe partial class CertificateHandlers
{
    private const string Library = "libSystem.Security.Cryptography.Native.OpenSsl";

    public static nint BioNewFile(byte* path, byte* mode, ref bool real)
    {
        real = Caller.Process is null;
        if (real)
        {
            return 0;
        }

        // The framework writes only its cache of revocation lists this way, and downloads a missing list again.
        if (*mode != 'r')
        {
            return Caller.Unsimulated(static () => OpenRealFile("/dev/null", "wb"));
        }

        // With an empty path, OpenSSL queues the error that becomes the framework's exception.
        return Read(Marshal.PtrToStringUTF8((nint)path)) is { } content ? WithCopy(content, static copy => OpenRealFile(copy, "rb"))
            : Caller.Unsimulated(static () => OpenRealFile(string.Empty, "rb"));
    }

    /// <summary>Adds the certificates of one of the user's stores. Returns 1 on success.</summary>
    public static int X509StackAddDirectoryStore(nint stack, byte* path, ref bool real)
    {
        real = Caller.Process is null;
        string? folder = Marshal.PtrToStringUTF8((nint)path);
        string[] files = real || !Directory.Exists(folder) ? [] : Directory.GetFiles(folder, "*.pfx");
        return Array.TrueForAll(files, file => Read(file) is not { } content || WithCopy(content, copy => AddFile(stack, copy))) ? 1 : 0;
    }

    public static nint GetX509RootStoreFile(byte* isDefault, ref bool real) => ValueOf("SSL_CERT_FILE", isDefault, ref real);

    public static nint GetX509RootStorePath(byte* isDefault, ref bool real) => ValueOf("SSL_CERT_DIR", isDefault, ref real);

    private static nint ValueOf(string variable, byte* isDefault, ref bool real)
    {
        if (Caller.Process is null || Environment.GetEnvironmentVariable(variable) is not { } value)
        {
            real = true;
            return 0;
        }

        *isDefault = 0;
        return Caller.Process.Statics.Texts.AddressOf(value);
    }

    private static byte[]? Read(string? path)
    {
        try
        {
            return File.Exists(path) ? File.ReadAllBytes(path) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static T WithCopy<T>(byte[] content, Func<string, T> use) => Caller.Unsimulated(() =>
    {
        const int ClosesOnExec = 1;
        int descriptor = CreateMemoryFile("certificate", ClosesOnExec);
        using var copy = new SafeFileHandle(descriptor, ownsHandle: true);
        RandomAccess.Write(copy, content, 0);
        return use($"/proc/self/fd/{descriptor}");
    });

    // Each file has its own folder, because the order of a real listing varies.
    private static bool AddFile(nint stack, string file)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("simgraph-store-");
        try
        {
            File.CreateSymbolicLink(Path.Join(folder.FullName, "certificate.pfx"), file);
            return AddRealFolder(stack, folder.FullName) == 1;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [LibraryImport(Library, EntryPoint = "CryptoNative_BioNewFile", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint OpenRealFile(string path, string mode);

    [LibraryImport(Library, EntryPoint = "CryptoNative_X509StackAddDirectoryStore", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int AddRealFolder(nint stack, string path);

    [LibraryImport("libc", EntryPoint = "memfd_create", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int CreateMemoryFile(string name, int flags);
}
