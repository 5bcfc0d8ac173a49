using System.Globalization;
using System.Net;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Primitives;
using SimGraph.Hosting.Contracts;

namespace SimGraph.TestRunner.Web;

/// <summary>The first middleware of a host. It passes each request to the simulator, and executes copies for it.</summary>
internal sealed class RequestInterceptor(
    RequestDelegate application, IServiceProvider services, Func<HttpMessageHandler> connect, Func<WebArrival, Task> handle)
{
    private const string CopyHeader = "X-SimGraph-Copy";

    private readonly CancellationToken _stopping = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
    private readonly List<RequestDelegate> _copies = [];
    private readonly PageWatch? _pages = services.GetService<PageWatch>();

    public Action<WebHandler>? AddRoute { get; set; }

    public WebHostParts Parts => new(
        services, (message, enter, cancellation) => SendAsync(original: null, message, enter, cancellation),
        new HostControl(services).StopAsync, new HostControl(services).Workers,
        () => services.GetService<ClockServices>()?.Read(services) ?? [], () => _pages?.Sessions?.Save(_stopping), _stopping);

    public async Task HandleAsync(HttpContext context)
    {
        if (context.Request.Headers.Remove(CopyHeader, out StringValues number))
        {
            await _copies[int.Parse(number.ToString(), CultureInfo.InvariantCulture)](context);
            return;
        }

        if (AddRoute is { } add)
        {
            AddRoute = null;
            RouteNames.HandlersOf(services).ForEach(one =>
                add(new WebHandler(new WebRoute(one.Method, RouteNames.NameOf(one, services)), one.Classes())));
        }

        await handle(new WebArrival(
            IsStream(context) ? null : await ReadAsync(context.Request), report => ContinueAsync(context, report),
            (message, enter, cancellation) => SendAsync(context.Response, message, enter, cancellation),
            context.RequestAborted, _stopping));
    }

    // Its body or its response may last as long as the test.
    private bool IsStream(HttpContext context) => context.WebSockets.IsWebSocketRequest
        || (GrpcCalls.IsGrpc(context.Request.ContentType) && !GrpcCalls.IsUnary(context.Request, services))
        || context.Request.Headers.Accept == "text/event-stream";

    private static async Task<WebMessage> ReadAsync(HttpRequest request)
    {
        using var body = new MemoryStream();
        await request.Body.CopyToAsync(body);
        byte[] bytes = body.ToArray();
        request.Body = new MemoryStream(bytes, writable: false);
        string[] headers = [.. request.Headers.SelectMany(static header => header.Value, static (one, value) => $"{one.Key}:{value}")];
        return new WebMessage(request.Method, request.GetEncodedUrl(), headers, bytes);
    }

    private static async Task RelayAsync(HttpResponse original, HttpResponseMessage response, byte[] body)
    {
        original.StatusCode = (int)response.StatusCode;
        foreach (var header in response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated))
        {
            original.Headers[header.Key] = header.Value.ToArray();
        }

        original.Headers.Remove("Transfer-Encoding");
        if (body is not [])
        {
            await original.Body.WriteAsync(body);
        }

        foreach (var trailer in response.TrailingHeaders.Where(_ => original.SupportsTrailers()))
        {
            original.AppendTrailer(trailer.Key, trailer.Value.ToArray());
        }
    }

    private async Task ContinueAsync(HttpContext context, Action<WebCompletion> report)
    {
        int status = StatusCodes.Status500InternalServerError;
        List<string> notes = _pages?.Begin() ?? [];
        try
        {
            await application(context);
            _pages?.NoteCookies(context.Response);
            status = LoginRedirects.StatusOf(context) ?? GrpcCalls.StatusOf(context.Response);
        }
        finally
        {
            report(new WebCompletion(RouteNames.Of(context), status, [.. notes]));
        }
    }

    // The cancellation reaches only the handler, so that the task ends when the handler does.
    private async Task<WebAnswer> SendAsync(HttpResponse? original, WebMessage message, Action enter, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(new HttpMethod(message.Method), message.Url);
        request.Content = message.Body is [] ? null : new ByteArrayContent(message.Body);
        bool isGrpc = message.Headers.Any(static line =>
            line.StartsWith("Content-Type:application/grpc", StringComparison.OrdinalIgnoreCase));
        if (isGrpc)
        {
            (request.Version, request.VersionPolicy) = (HttpVersion.Version20, HttpVersionPolicy.RequestVersionExact);
        }

        request.Headers.Add(CopyHeader, _copies.Count.ToString(CultureInfo.InvariantCulture));
        bool isAnonymous = false;
        int? denial = null;
        List<string> notes = [];
        _copies.Add(async context =>
        {
            context.Request.Headers.Clear();
            foreach (string[] header in message.Headers.Select(static line => line.Split(':', 2)))
            {
                context.Request.Headers.Append(header[0], header[1]);
            }

            context.RequestAborted = cancellation;
            enter();
            notes = _pages?.Begin() ?? [];
            await application(context);
            _pages?.NoteCookies(context.Response);
            denial = LoginRedirects.StatusOf(context);
            isAnonymous = context.Features.Get<IAuthenticationFeature>() is not null && context.User.Identity?.IsAuthenticated != true;
        });
        try
        {
            using var client = new HttpMessageInvoker(connect());
            using HttpResponseMessage response = await client.SendAsync(request, CancellationToken.None);
            byte[] body = await response.Content.ReadAsByteArrayAsync(CancellationToken.None);
            string? location = response.Headers.NonValidated.TryGetValues("Location", out var values) ? values.ToString() : null;
            return new WebAnswer(
                denial ?? GrpcCalls.StatusOf(response), location, isGrpc ? GrpcCalls.ToJson(body) : body, isAnonymous, [.. notes],
                () => RelayAsync(original!, response, body));
        }
#pragma warning disable CA1031 // TestServer throws the handler's exception where a real server answers 500.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            return new WebAnswer(
                StatusCodes.Status500InternalServerError, null, [], IsAnonymous: false, Notes: [], () => Task.FromException(exception));
        }
    }
}
