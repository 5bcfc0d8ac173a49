using Grpc.Core;
using Microsoft.EntityFrameworkCore;

namespace Club;

/// <summary>Two overlapping calls both redeem the ticket.</summary>
public sealed class DeskService(ClubDb db) : Desk.DeskBase
{
    public override async Task<Ticket> Redeem(Ticket request, ServerCallContext context)
    {
        Member member = await db.Members.SingleOrDefaultAsync(one => one.Name == request.Code && !one.HasRedeemed)
            ?? throw new RpcException(new Status(StatusCode.NotFound, "There is no such ticket."));
        member.HasRedeemed = true;
        await db.SaveChangesAsync();
        return new Ticket { Code = Guid.NewGuid().ToString() };
    }
}
