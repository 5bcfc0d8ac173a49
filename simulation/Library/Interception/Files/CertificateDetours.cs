using System.Runtime.CompilerServices;
using System.Security.Cryptography.X509Certificates;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Reads certificates from the machine's disk, where the native cryptography would open a real file.</summary>
internal static class CertificateDetours
{
    private const string Space = "System.Security.Cryptography.X509Certificates", In = ", System.Security.Cryptography";
    private const string OneType = $"{Space}.CertificatePal{In}", ManyType = $"{Space}.StorePal{In}";
    private const string PasswordType = $"Microsoft.Win32.SafeHandles.SafePasswordHandle{In}";

    [Replaces(OneType, "FromFile")]
    private static object LoadOne(string path, object password, X509KeyStorageFlags flags) =>
        OneOf(null, Read(path), password, flags);

    [Replaces(ManyType, "FromFile")]
    private static object LoadMany(string path, object password, X509KeyStorageFlags flags) =>
        ManyOf(null, Read(path), password, flags);

    [Replaces($"{Space}.X509CertificateLoader{In}", "LoadCertificateFromFile")]
    private static X509Certificate2 Load(string path) => X509CertificateLoader.LoadCertificate(Read(path));

    // An empty file has an unknown format, whereas an empty array would be a wrong argument.
    [Replaces($"{Space}.X509Certificate2{In}", "GetCertContentType")]
    private static X509ContentType Recognize(string path) => X509Certificate2.GetCertContentType(Read(path) is [_, ..] bytes ? bytes : [0]);

    [Replaces($"{Space}.OpenSslX509Encoder{In}", "GetCertContentType", Where = "Linux")]
    private static X509ContentType Recognize(object encoder, string path) => Recognize(path);

    // The exception for a file that cannot be opened has a private type of the native cryptography. So that is asked for a missing one.
    private static byte[] Read(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        return FileCalls.StatusOf(path) is { Type: not NodeStatus.Folder } ? File.ReadAllBytes(path) : InterceptedRun.Really(
            static () => X509CertificateLoader.LoadCertificateFromFile(Path.Join(Places.Temporary, $"{Guid.NewGuid()}"))).RawData;
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod, Name = "FromBlob")]
    [return: UnsafeAccessorType($"{Space}.ICertificatePal{In}")]
    private static extern object OneOf(
        [UnsafeAccessorType(OneType)] object? type, ReadOnlySpan<byte> bytes, [UnsafeAccessorType(PasswordType)] object password,
        X509KeyStorageFlags flags);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod, Name = "FromBlob")]
    [return: UnsafeAccessorType($"{Space}.ILoaderPal{In}")]
    private static extern object ManyOf(
        [UnsafeAccessorType(ManyType)] object? type, ReadOnlySpan<byte> bytes, [UnsafeAccessorType(PasswordType)] object password,
        X509KeyStorageFlags flags);
}
