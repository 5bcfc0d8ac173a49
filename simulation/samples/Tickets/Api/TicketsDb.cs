using Microsoft.EntityFrameworkCore;

namespace Tickets;

public sealed class TicketsDb(DbContextOptions<TicketsDb> options) : DbContext(options)
{
    public DbSet<Show> Shows => Set<Show>();

    public DbSet<Ticket> Tickets => Set<Ticket>();

    protected override void OnModelCreating(ModelBuilder model) => model.Entity<Show>().HasData(new Show { Id = 1, FreeSeats = 100 });
}

public sealed class Show
{
    public int Id { get; set; }

    public int FreeSeats { get; set; }
}

public sealed class Ticket
{
    public int Id { get; set; }

    public int ShowId { get; set; }
}
