using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Store.Api;

/// <summary>Bug 2: EF Core repeats an insert whose answer is lost. The repair is a unique token that both attempts share.</summary>
internal static class Reviews
{
    public static async Task<IResult> CreateAsync(Review review, RetryingDb db, Edition edition)
    {
        review.Token = edition.IsRepaired ? Guid.NewGuid() : null;
        db.Reviews.Add(review);
        try
        {
            await db.SaveChangesAsync();
        }
        catch (DbUpdateException e) when (e.InnerException is PostgresException { SqlState: PostgresErrorCodes.UniqueViolation })
        {
            review = await db.Reviews.SingleAsync(stored => stored.Token == review.Token);
        }

        return Results.Created($"/reviews/{review.Id}", review);
    }
}
