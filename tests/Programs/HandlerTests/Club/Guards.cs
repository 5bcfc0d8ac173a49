using MediatR;
using Microsoft.EntityFrameworkCore.Storage;

namespace Club;

public interface ILocks
{
    IDisposable Acquire(string name);
}

/// <summary>Is correct with a real lock.</summary>
public sealed class Bonuses(ClubDb db, ILocks locks)
{
    public async Task GrantAsync()
    {
        using IDisposable held = locks.Acquire("bonus");
        db.Members.Single().Balance += 10;
        await db.SaveChangesAsync();
    }
}

/// <summary>Surrounds only the handlers that are called through the mediator.</summary>
public sealed class Atomically<TRequest, TResponse>(ClubDb db) : IPipelineBehavior<TRequest, TResponse>
    where TRequest : notnull
{
    public async Task<TResponse> Handle(TRequest request, RequestHandlerDelegate<TResponse> next, CancellationToken cancellationToken)
    {
        await using IDbContextTransaction transaction = await db.Database.BeginTransactionAsync(cancellationToken);
        TResponse response = await next(cancellationToken);
        await transaction.CommitAsync(cancellationToken);
        return response;
    }
}
