using Microsoft.AspNetCore.SignalR;

namespace SimGraph.HostedServices;

internal sealed class FailingHub : Hub
{
    public void Fail() => throw new NotSupportedException(Context.ConnectionId);

    public void Refuse() => throw new HubException(Context.ConnectionId);
}
