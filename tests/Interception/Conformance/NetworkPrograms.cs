using System.IO.Pipes;
using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using SimGraph.HostedPrograms.Oracle;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Programs that use pipes, and sockets within their computer.</summary>
internal static class NetworkPrograms
{
    private static IPEndPoint AnyPort => new(IPAddress.Loopback, 0);

    public static async Task TcpAsync(Transcript notes)
    {
        static Socket Create() => new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        using Socket listener = Create(), client = Create(), early = Create(), second = Create();
        byte[] bytes = new byte[10];
        listener.Bind(AnyPort);
        await notes.TryAsync(() => early.ConnectAsync(listener.LocalEndPoint!));
        listener.Listen();
        notes.Try(() => second.Bind(listener.LocalEndPoint!));
        notes.Try(() => client.Send(bytes));
        await client.ConnectAsync(listener.LocalEndPoint!);
        using Socket server = await listener.AcceptAsync();
        notes.Note((server.RemoteEndPoint!.Equals(client.LocalEndPoint), server.Poll(0, SelectMode.SelectRead), server.Available));
        server.ReceiveTimeout = 1;
        notes.Try(() => server.Receive(bytes));
        server.Blocking = false;
        notes.Try(() => server.Receive(bytes));
        using var cancellation = new CancellationTokenSource();
        Task pending = server.ReceiveAsync(bytes, cancellation.Token).AsTask();
        await cancellation.CancelAsync();
        await notes.TryAsync(() => pending);
        await client.SendAsync(bytes.AsMemory(0, 1));
        client.Shutdown(SocketShutdown.Send);
        notes.Note((await server.ReceiveAsync(bytes, SocketFlags.Peek), await server.ReceiveAsync(bytes),
            await server.ReceiveAsync(bytes)));
        notes.Try(() => client.Send(bytes));
        await second.ConnectAsync(listener.LocalEndPoint!);
        (await listener.AcceptAsync()).Close(timeout: 0);
        await notes.TryAsync(() => second.ReceiveAsync(bytes));
        pending = listener.AcceptAsync();
        listener.Close();
        await notes.TryAsync(() => pending);
        notes.Try(listener.Listen);
    }

    public static async Task UdpAsync(Transcript notes)
    {
        using UdpClient receiver = new(AnyPort), sender = new(AnyPort);
        var address = (IPEndPoint)receiver.Client.LocalEndPoint!;
        notes.Try(() => new UdpClient(address).Dispose());
        notes.Try(() => sender.Send(new byte[70_000], address));
        notes.Try(() => sender.Send([1]));
        notes.Note((await sender.SendAsync(new byte[3], address), await sender.SendAsync(Array.Empty<byte>(), address)));
        UdpReceiveResult first = await receiver.ReceiveAsync(), second = await receiver.ReceiveAsync();
        notes.Note((first.Buffer.Length, second.Buffer.Length, first.RemoteEndPoint.Equals(sender.Client.LocalEndPoint)));
        receiver.Client.ReceiveTimeout = 1;
        notes.Try(() => receiver.Client.Receive(new byte[1]));
    }

    public static async Task FilesAsync(Transcript notes)
    {
        string path = notes.PathOf("sent"), missing = notes.PathOf("missing");
        await File.WriteAllTextAsync(path, "file");
        await using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.Read, 0, useAsync: true);
        using var pair = new Connection();
        async Task SendAsync(params SendPacketsElement[] elements)
        {
            using var call = new SocketAsyncEventArgs { SendPacketsElements = elements };
            var done = new TaskCompletionSource();
            call.Completed += (_, _) => done.SetResult();
            await (pair.Client.SendPacketsAsync(call) ? done.Task : Task.CompletedTask);
            notes.Note((call.SocketError, call.BytesTransferred));
        }

        notes.Try(() => pair.Client.SendFile(missing));
        notes.Try(() => pair.Client.SendFile(path, [], [], TransmitFileOptions.Disconnect));
        await notes.TryAsync(() => pair.Client.SendFileAsync(missing).AsTask());
        pair.Client.SendFile(path, "<"u8, ">"u8, TransmitFileOptions.UseDefaultWorkerThread);
        await pair.Client.SendFileAsync(path, "("u8.ToArray(), default, TransmitFileOptions.UseDefaultWorkerThread);
        await SendAsync(new(path, 1, 2), new(")"u8.ToArray()), new(file, 3, 0));
        await SendAsync(new("!"u8.ToArray()), new(path, 3, 2), new("never"u8.ToArray()));
        pair.Client.Shutdown(SocketShutdown.Send);
        using var text = new StreamReader(new NetworkStream(pair.Server));
        notes.Note(await text.ReadToEndAsync());
    }

    public static async Task HandlesAsync(Transcript notes)
    {
        using var lent = new Connection();
        using (var second = new Socket(new SafeSocketHandle(lent.Client.Handle, ownsHandle: false)))
        {
            Task pending = second.ReceiveAsync(new byte[1]);
            second.Close();
            await notes.TryAsync(() => pending);
        }

        notes.Note((await lent.Client.SendAsync(new byte[2]), await lent.Server.ReceiveAsync(new byte[5])));

        // The first socket gives its descriptor away, and so must not be disposed.
        var given = new Connection();
        using Socket peer = given.Server;
        var owner = new Socket(new SafeSocketHandle(given.Client.Handle, ownsHandle: true));
        given.Client.SafeHandle.SetHandleAsInvalid();
        owner.Dispose();
        notes.Note(await peer.ReceiveAsync(new byte[1]));
    }

    public static async Task PipesAsync(Transcript notes)
    {
        await using (var reader = new AnonymousPipeServerStream(PipeDirection.In, HandleInheritability.None, bufferSize: 5000))
        {
            nint number = reader.ClientSafePipeHandle.DangerousGetHandle();
            reader.ClientSafePipeHandle.SetHandleAsInvalid();
            await using (var writer = new AnonymousPipeClientStream(PipeDirection.Out, $"{number}"))
            {
                notes.Note((reader.InBufferSize >= 8192, writer.OutBufferSize == reader.InBufferSize));
                await writer.WriteAsync(new byte[3]);
            }

            notes.Note((await reader.ReadAsync(new byte[5]), await reader.ReadAsync(new byte[5])));
        }

        string name = notes.PathOf("pipe");
        await using var early = new NamedPipeClientStream(name);
        await notes.TryAsync(() => early.ConnectAsync(timeout: 1));
        await using (var server = new NamedPipeServerStream(name))
        {
            notes.Try(() => new NamedPipeServerStream(name).Dispose());
            await Task.WhenAll(server.WaitForConnectionAsync(), early.ConnectAsync());
            server.Disconnect();
            notes.Note((early.ReadByte(), File.Exists(name)));
            notes.Try(() => early.WriteByte(1));
        }

        notes.Note(File.Exists(name));
    }

    public static async Task HttpOverUnixSocketAsync(Transcript notes)
    {
        var address = new UnixDomainSocketEndPoint(notes.PathOf("http"));
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls($"http://unix:{address}");
        await using WebApplication app = builder.Build();
        app.MapGet("/", static () => "hello");
        await app.StartAsync();
        using var client = new HttpClient(new SocketsHttpHandler
        {
            UseProxy = false,
            ConnectCallback = async (_, token) =>
            {
                Socket socket = Connection.Create(isUnix: true);
                await socket.ConnectAsync(address, token);
                return new NetworkStream(socket, ownsSocket: true);
            },
        });
        notes.Note(await client.GetStringAsync(new Uri("http://localhost/")));
        await app.StopAsync();
        notes.Note(File.Exists($"{address}"));
    }

    public static async Task HttpAsync(Transcript notes)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        await using WebApplication app = builder.Build();
        app.UseWebSockets();
        app.MapPost("/echo", static (HttpContext context) => context.Request.Body.CopyToAsync(context.Response.Body));
        app.MapGet("/moved", static () => Results.Redirect("/missing"));
        app.MapGet("/abort", static (HttpContext context) => context.Abort());
        app.MapGet("/socket", static async (HttpContext context) =>
        {
            using WebSocket socket = await context.WebSockets.AcceptWebSocketAsync();
            await socket.CloseAsync(WebSocketCloseStatus.PolicyViolation, "no", CancellationToken.None);
        });
        await app.StartAsync();
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new(app.Urls.Single()) };
        using var body = new ByteArrayContent(new byte[20_000]);
        using HttpResponseMessage echo = await client.PostAsync(new Uri("/echo", UriKind.Relative), body);
        notes.Note((echo.StatusCode, echo.Headers.TransferEncodingChunked, (await echo.Content.ReadAsByteArrayAsync()).Length));
        using HttpResponseMessage moved = await client.GetAsync(new Uri("/moved", UriKind.Relative));
        notes.Note((moved.StatusCode, moved.RequestMessage!.RequestUri!.AbsolutePath));
        using var peer = new ClientWebSocket();
        await peer.ConnectAsync(new Uri($"ws://{client.BaseAddress.Authority}/socket"), client, CancellationToken.None);
        notes.Note((await peer.ReceiveAsync(new byte[1], CancellationToken.None)).CloseStatus);
        await peer.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, CancellationToken.None);
        await notes.TryAsync(() => client.GetAsync(new Uri("/abort", UriKind.Relative)));
        await app.StopAsync();
    }
}
