using MediatR;
using Microsoft.EntityFrameworkCore;

namespace Club;

public interface IMail
{
    Task SendAsync(string receiver);
}

public sealed record Join(Member Member) : IRequest<int>;

public sealed record Found(string Name) : IRequest<bool>;

/// <summary>Both handlers check a name before they insert it, but only teams have a unique index.</summary>
public sealed class SignUps(ClubDb db, IMail mail) : IRequestHandler<Join, int>, IRequestHandler<Found, bool>
{
    public async Task<int> Handle(Join request, CancellationToken cancellationToken)
    {
        if (await db.Members.AnyAsync(one => one.Name == request.Member.Name, cancellationToken))
        {
            throw new InvalidOperationException("The name is taken.");
        }

        db.Add(request.Member);
        await db.SaveChangesAsync(cancellationToken);
        await mail.SendAsync(request.Member.Name);
        return request.Member.Id;
    }

    public async Task<bool> Handle(Found request, CancellationToken cancellationToken)
    {
        if (await db.Teams.AnyAsync(one => one.Name == request.Name, cancellationToken))
        {
            return false;
        }

        db.Add(new Team { Name = request.Name });
        return await db.SaveChangesAsync(cancellationToken) > 0;
    }
}
