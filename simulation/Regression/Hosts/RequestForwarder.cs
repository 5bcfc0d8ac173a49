using System.Net;
using System.Security.Claims;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Hosting.Contracts;
using SimGraph.Regression.Calls;
using SimGraph.Rules.Routes;
using SimGraph.TestRunner.Web;

namespace SimGraph.Regression.Hosts;

/// <summary>Forwards a request of the test to the application, and later sends its copies.</summary>
internal sealed class RequestForwarder(HttpContext arrived, RequestInterceptor interceptor, TestHosts hosts, DatabaseEvents events)
{
    // A test may keep its user or its fakes in the execution context, or set them with TestServer.SendAsync.
    private readonly ExecutionContext _context = TestHosts.SenderOf(arrived);
    private readonly List<KeyValuePair<object, object?>> _items = [.. arrived.Items];
    private readonly ClaimsPrincipal _user = arrived.User;
    private readonly IPAddress? _address = arrived.Connection.RemoteIpAddress;
    private readonly WorkerGuard _guard = arrived.RequestServices.GetRequiredService<WorkerGuard>();
    private HttpContext? _forwarded;
    private Route? _route;

    public WebHostParts Host => interceptor.Parts;

    /// <summary>Null until the forwarded request has an endpoint, or has ended.</summary>
    public Route? Route => _route ?? (_forwarded?.GetEndpoint() is null ? null : RouteOf(_forwarded));

    public static Route RouteOf(HttpContext context) =>
        SimGraph.Rules.Routes.Route.OfHttp(context.Request.Method, RouteNames.Of(context).Pattern);

    /// <summary>Returns when the scoped services are disposed, which may end a transaction. An exception becomes status 500.</summary>
    /// <param name="listener">Receives the database calls.</param>
    /// <param name="send">Sends one message through the interceptor.</param>
    /// <param name="isCopy">Whether the tasks that the request leaves behind count as workers.</param>
    public Task<WebAnswer> SendAsync(CallListener listener, Func<Task<WebAnswer>> send, bool isCopy = false) => Task.Run(async () =>
    {
        TaskCompletionSource? ended = null;
        ExecutionContext.Restore(_context);
        events.Listener.Value = listener;
        events.Guard.Value = isCopy ? _guard : null;
        hosts.Handler.Value = (context, _) => HandleAsync(context, ended = new(TaskCreationOptions.RunContinuationsAsynchronously));
        WebAnswer response = await send();
        await (ended?.Task ?? Task.CompletedTask);
        return response;
    });

    private async Task HandleAsync(HttpContext context, TaskCompletionSource ended)
    {
        _forwarded ??= context;
        _items.ForEach(context.Items.Add);
        (context.User, context.Connection.RemoteIpAddress) = (_user.Clone(), _address);

        // The first of these callbacks runs last.
        context.Response.OnCompleted(() => Task.FromResult(ended.TrySetResult()));
        try
        {
            await interceptor.HandleAsync(context);
            _route ??= RouteOf(context);
        }
        catch
        {
            // Unlike a real server, TestServer neither runs the callbacks nor disposes the services after an exception.
            ended.TrySetResult();
            _route ??= RouteOf(context);
            await ((context.RequestServices as IAsyncDisposable)?.DisposeAsync() ?? default);
            throw;
        }
    }
}
