using System.Net.Security;
using System.Net.Sockets;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Keeps the native libraries of <c>System.Net.Security</c> to computing, where they would use the network themselves.</summary>
internal static class SecurityDetours
{
    private const string Security = "System.Net.Security";
    private const string NegotiationType = $"System.Net.NegotiateAuthenticationPal, {Security}";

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
