using Microsoft.EntityFrameworkCore;

namespace Tickets;

public static class BoxOffice
{
    public static async Task<IResult> FindAsync(int id, TicketsDb db) =>
        await db.Shows.AsNoTracking().SingleOrDefaultAsync(show => show.Id == id) is { } found ? Results.Ok(found) : Results.NotFound();

    // This method has a bug on purpose. docs/guide/integration-tests.md finds and repairs it.
    public static async Task<IResult> SellAsync(int id, TicketsDb db)
    {
        Show? show = await db.Shows.FindAsync(id);
        if (show is null || show.FreeSeats == 0)
        {
            return Results.Conflict("No seat is available.");
        }

        show.FreeSeats--;
        var ticket = new Ticket { ShowId = id };
        db.Tickets.Add(ticket);
        await db.SaveChangesAsync();
        return Results.Ok(ticket);
    }
}
