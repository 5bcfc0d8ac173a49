using System.Net.Security;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using SimGraph.Posix.Libraries;
using SimGraph.Simulation.Interception.Native;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Keeps the native libraries of <c>System.Net.Security</c> to computing, with results whose lengths repeat.</summary>
internal static unsafe class SecurityDetours
{
    private const string Security = "System.Net.Security";
    private const string NegotiationType = $"System.Net.NegotiateAuthenticationPal, {Security}";
    private const int HandshakeRecord = 22, PaddedBytes = 2048;

    private static readonly nint SetPadding =
        OperatingSystem.IsLinux() ? OpenSslGenerator.Export("libssl", "SSL_set_record_padding_callback") : 0;

    // A test often creates its certificate before the run, so that its length and that of its signatures differ in each real process.
    // TLS 1.3 lets a sender hide such lengths.
    [Detour($"Interop/Ssl, {Security}", "SslSetAcceptState", Where = "Linux")]
    [Detour($"Interop/Ssl, {Security}", "SslSetConnectState", Where = "Linux")]
    private static void BeginSession(object session)
    {
        InterceptedRun.Current.Part<OpenSslNumbers>().BeginSession();
        if (SetPadding != 0)
        {
            delegate* unmanaged<nint, int, nuint, nint, nuint> pad = &CountPadding;
            ((delegate* unmanaged<nint, void*, void>)SetPadding)(((SafeHandle)session).DangerousGetHandle(), pad);
        }
    }

    [UnmanagedCallersOnly]
    private static nuint CountPadding(nint session, int type, nuint length, nint data) =>
        type == HandshakeRecord ? PaddedBytes - (length % PaddedBytes) : 0;

    // Only with OpenSSL does a TlsSocketSession hand its descriptor to the library. Otherwise it reads and writes through a Socket.
    [Replaces($"{Security}.TlsSession, {Security}", "EnableNativeSocketBinding", Where = "Linux")]
    private static void BindToLibrary(object session, SafeSocketHandle handle)
    {
        // OpenSSL would follow the mode of the descriptor, through whichever handle that was set.
        var socket = SimulatedSocket.Of(handle);
        socket.IsNonBlocking = socket.Socket.IsNonBlocking;
    }

    // Kerberos would resolve names, and ask the real domain. So a machine answers as one without GSSAPI does.
    [Replaces(NegotiationType, "Create")]
    private static object Negotiate(NegotiateAuthenticationClientOptions options) => Unsupported(options);

    [Replaces(NegotiationType, "Create")]
    private static object Negotiate(NegotiateAuthenticationServerOptions options) => Unsupported(options);

    private static object Unsupported(object options) => Activator.CreateInstance(
        typeof(NegotiateAuthentication).Assembly.GetType("System.Net.NegotiateAuthenticationPal+UnsupportedNegotiateAuthenticationPal")!,
        options, NegotiateAuthenticationStatusCode.Unsupported)!;
}
